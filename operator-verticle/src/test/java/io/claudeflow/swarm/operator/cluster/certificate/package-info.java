@NullMarked
package io.claudeflow.swarm.operator.cluster.certificate;

import org.jspecify.annotations.NullMarked;
