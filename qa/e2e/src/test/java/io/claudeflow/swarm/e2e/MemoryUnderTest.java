package io.claudeflow.swarm.e2e;

import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** A SwarmCluster that has little more than a shared memory. */
record MemoryUnderTest(String type, int copies, boolean persistent) {
    /** Hazelcast has no volumes, so a single member cannot keep its entries; copies of etcd always have volumes. */
    private static final String ALL = "redis-3-disk,etcd-3-disk,hazelcast-3,redis-2,etcd-2-disk,hazelcast-2,"
            + "redis-1-disk,etcd-1-disk,redis-3";
    /** So many fit on a node with two cores. */
    private static final int TOGETHER = 3;

    /** The memories that {@code -Dmemory.only} names, else these, in groups that are tested together. */
    static Stream<List<MemoryUnderTest>> chosen(String otherwise) {
        var names = System.getProperty("memory.only", MemoryLoad.EVERYTHING ? ALL : otherwise);
        return Stream.of(names.split(",", -1))
                .map(name -> name.split("-", -1))
                .map(words -> new MemoryUnderTest(words[0], Integer.parseInt(words[1]), words.length > 2))
                .gather(Gatherers.windowFixed(TOGETHER));
    }

    String name() {
        return type + "-" + copies + (persistent ? "-disk" : "");
    }

    String manifest() {
        return """
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmCluster
                metadata: {name: %s}
                spec:
                  topology: mesh
                  replicas: 0
                  hiveMind: {replicas: %d}
                  memory: {size: 300Mi, type: %s, replication: %d, persistence: %b}
                """.formatted(name(), Integer.getInteger("memory.hivemind", 1), type, copies, persistent);
    }
}
