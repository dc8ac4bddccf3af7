package io.claudeflow.swarm.benchmarks.memory;

import com.nimbusds.jose.JOSEException;
import io.claudeflow.swarm.benchmarks.ledger.FakeHivemind;
import io.claudeflow.swarm.benchmarks.ledger.Layout;
import io.claudeflow.swarm.kit.cluster.MeshVertx;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.memory.MemoryGatewayVerticle;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * A memory gateway, started as in its pod, with a fake hive-mind that only provides the token issuer. Arguments: the folder with the
 * password, in which it writes a token; the address; further variables as {@code NAME=VALUE}, including those of the backend.
 */
public final class GatewayRun {
    private GatewayRun() {}

    public static void main(String[] arguments) throws IOException, JOSEException {
        var folder = Path.of(arguments[0]);
        var vertx = MeshVertx.alone();
        var variables = new HashMap<>(Map.of(MeshVariables.CLUSTER, "bench", MeshVariables.CLUSTER_UID, Layout.UID,
                MeshVariables.POD_IP, arguments[1], "MEMORY_CREDENTIALS", "/"));
        for (int at = 2; at < arguments.length; at++) {
            int equals = arguments[at].indexOf('=');
            variables.put(arguments[at].substring(0, equals), arguments[at].substring(equals + 1));
        }
        vertx.deployVerticle(new MemoryGatewayVerticle(new Environment(variables, folder)))
                .onFailure(cause -> {
                    cause.printStackTrace();
                    vertx.close().onFailure(Throwable::printStackTrace);
                });
        Files.writeString(folder.resolve("token"), FakeHivemind.start(vertx));
    }
}
