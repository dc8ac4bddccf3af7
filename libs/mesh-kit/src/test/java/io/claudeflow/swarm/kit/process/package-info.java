@NullMarked
package io.claudeflow.swarm.kit.process;

import org.jspecify.annotations.NullMarked;
