/** {@code swarm autoscale}: shows decisions of the autoscaler, and runs its simulator. */
@NullMarked
package io.claudeflow.swarm.cli.autoscale;

import org.jspecify.annotations.NullMarked;
