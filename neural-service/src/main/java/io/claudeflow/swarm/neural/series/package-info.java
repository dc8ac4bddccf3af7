/** Forecasts and patterns of time series. Called on worker threads. */
@NullMarked
package io.claudeflow.swarm.neural.series;

import org.jspecify.annotations.NullMarked;
