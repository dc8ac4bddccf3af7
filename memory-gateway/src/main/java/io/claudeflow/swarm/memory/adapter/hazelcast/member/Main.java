package io.claudeflow.swarm.memory.adapter.hazelcast.member;

import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.Environment;

/** Runs a member of the shared memory as a process. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        System.exit(ServiceRunner.run(new MemberVerticle(Environment.of(System.getenv()))));
    }
}
