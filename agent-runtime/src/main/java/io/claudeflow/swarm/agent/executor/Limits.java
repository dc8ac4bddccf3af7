package io.claudeflow.swarm.agent.executor;

import io.claudeflow.swarm.agent.script.LastActivity;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Time limits of a step.
 *
 * @param run      the longest run; null: no limit
 * @param activity the heartbeat timeout
 * @param grace    the time between SIGTERM and SIGKILL when a limit is exceeded
 */
public record Limits(@Nullable Duration run, LastActivity activity, Duration grace) {}
