/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.autoscaler.forecast;

import org.jspecify.annotations.NullMarked;
