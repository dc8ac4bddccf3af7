/** Tests of the stages of an upgrade. */
@NullMarked
package io.claudeflow.swarm.operator.cluster.upgrade;

import org.jspecify.annotations.NullMarked;
