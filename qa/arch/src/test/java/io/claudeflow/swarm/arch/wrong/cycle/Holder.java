package io.claudeflow.swarm.arch.wrong.cycle;

import io.claudeflow.swarm.arch.wrong.LeaseManager;

/** Closes a cycle with the package above. */
public record Holder(LeaseManager lease) {}
