/** Shows decisions of the autoscaler, and results of its simulator. */
@NullMarked
package io.claudeflow.swarm.cli.autoscale;

import org.jspecify.annotations.NullMarked;
