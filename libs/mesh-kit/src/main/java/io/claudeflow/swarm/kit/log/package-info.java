/**
 * The format and the destination of log lines: one line per event on standard output, with a constant message and {@code key=value} pairs.
 * Logback finds this configuration by itself. Called by {@link io.claudeflow.swarm.kit.app.ServiceRunner} and by the local launcher, which
 * adds its own appender. Any thread.
 */
@NullMarked
package io.claudeflow.swarm.kit.log;

import org.jspecify.annotations.NullMarked;
