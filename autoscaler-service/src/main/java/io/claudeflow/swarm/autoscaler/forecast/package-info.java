/** Forecasts the demand: the number of steps that would run at a time if none had to wait. Time counts in samples, one a second. */
@NullMarked
package io.claudeflow.swarm.autoscaler.forecast;

import org.jspecify.annotations.NullMarked;
