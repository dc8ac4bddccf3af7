package io.claudeflow.swarm.neural.replication;

import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Requests from one replica to another. */
public sealed interface ReplicaCommand {
    /** To the primary. Answer: Declared. */
    record Declare(List<DeclaredModel> models) implements ReplicaCommand {}

    /** To the primary. Answer: Catalog. */
    record ReadCatalog() implements ReplicaCommand {}

    /** To the primary: fetch a model that has no version yet. Answer: Status. */
    record Import(String model) implements ReplicaCommand {}

    /** To the primary. Answer: Chunk. */
    record ReadFile(String model, String digest, long offset) implements ReplicaCommand {}

    /**
     * To the primary: an authenticated HTTP request. Answer: Response.
     *
     * @param agent null: a person
     */
    record Forward(String route, List<String> path, Map<String, String> query, byte[] body, @Nullable String agent,
            Duration timeout) implements ReplicaCommand {}

    /** Copy what has changed at the primary. Answer: Status. */
    record CatchUp() implements ReplicaCommand {}

    /** Answer: Status. */
    record ReadStatus() implements ReplicaCommand {}

    /** Sum up the own samples. Answer: Contribution. */
    record Contribute(String model) implements ReplicaCommand {}

    /** Compare an ONNX file with the serving version, on the own held-out samples. Answer: Compared. */
    record Compare(String model, byte[] file) implements ReplicaCommand {}
}
