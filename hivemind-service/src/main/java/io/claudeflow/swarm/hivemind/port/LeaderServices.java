package io.claudeflow.swarm.hivemind.port;

import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The leader's services for requests without a stream; valid for one term. Call on the hive-mind's context. */
public record LeaderServices(TaskRequests tasks, DecisionRequests decisions, MessageRequests messages,
        Function<@Nullable String, UsageView> usage, Supplier<TopologyView> formation) {}
