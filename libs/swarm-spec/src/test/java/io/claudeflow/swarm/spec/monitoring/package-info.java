/** Tests of the dashboards. */
@NullMarked
package io.claudeflow.swarm.spec.monitoring;

import org.jspecify.annotations.NullMarked;
