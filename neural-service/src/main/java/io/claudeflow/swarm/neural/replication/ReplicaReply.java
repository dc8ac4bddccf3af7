package io.claudeflow.swarm.neural.replication;

import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.neural.model.Comparison;
import io.claudeflow.swarm.neural.model.VersionHistory;
import io.claudeflow.swarm.neural.training.Statistics;
import java.util.List;
import java.util.Map;

/** Answers to a {@link ReplicaCommand}. */
public sealed interface ReplicaReply {
    record Declared(Map<String, NeuralReply.ModelStatus> models) implements ReplicaReply {}

    record Catalog(List<DeclaredModel> declared, Map<String, VersionHistory> histories) implements ReplicaReply {}

    /** @param bytes empty at the end of the file */
    record Chunk(byte[] bytes) implements ReplicaReply {}

    record Response(int status, Map<String, String> headers, byte[] body) implements ReplicaReply {}

    /**
     * @param digest of all versions and their shares
     * @param samples their revision, for each model of which the replica has enough
     */
    record Status(String digest, Map<String, String> samples) implements ReplicaReply {}

    /** @param serving the digest of the version whose window and horizon it has used */
    record Contribution(String model, String serving, Statistics training,
            Statistics validation) implements ReplicaReply {}

    record Compared(Comparison comparison) implements ReplicaReply {}
}
