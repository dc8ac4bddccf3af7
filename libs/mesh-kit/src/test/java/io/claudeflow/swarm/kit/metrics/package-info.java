/** Tests of metrics: exact names, limits of labels, the table. */
@NullMarked
package io.claudeflow.swarm.kit.metrics;

import org.jspecify.annotations.NullMarked;
