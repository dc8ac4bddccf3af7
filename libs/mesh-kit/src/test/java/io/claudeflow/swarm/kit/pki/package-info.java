@NullMarked
package io.claudeflow.swarm.kit.pki;

import org.jspecify.annotations.NullMarked;
