package io.claudeflow.swarm.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** {@code swarm up --monitoring} with a real Prometheus. Its alerts need minutes, and the last step takes the swarm's quorum. */
@Tag("thorough")
@Isolated("starts a large swarm, which needs the whole machine")
class MonitoringIT {
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final ObjectMapper JSON = new ObjectMapper();

    private String prometheus = "";

    @Test
    void alertsFireAndDashboardsHaveData(@TempDir Path folder) throws IOException {
        try (var swarm = new LocalSwarm(new Place("embedded", "process"), folder.resolve("data"))) {
            assumeTrue(swarm.bash("command -v prometheus").exit() == 0, "no prometheus on the PATH");
            // The guide's first swarm on another port, with the rule of its last one.
            var manifest = Files.readString(LocalSwarm.REPOSITORY.resolve("examples/hivemind-cluster.yaml"))
                    .replace("metricsPort: 9090", "metricsPort: 9191")
                    .replace("replication: 3", "replication: 1")
                    + Files.readString(LocalSwarm.REPOSITORY.resolve("examples/infra-automation-cluster.yaml"))
                            .replaceAll("(?s).*alertRules:\n(.*)---.*", "$1");
            swarm.up(List.of("--monitoring"), Files.writeString(folder.resolve("swarm.yaml"), manifest).toString());
            prometheus = Files.readString(swarm.dataDirectory().resolve("prometheus/url")).strip();
            awaitData("count(up{instance=~\".*:9191\"} == 1) >= 9 unless count(up == 0)");
            swarm.bash("kubectl wait --for=condition=MonitoringReady swarmcluster/research-swarm").ok();

            assertEquals(1, swarm.bash("swarm task submit --wait --name terraform-plan --retries 0 -- false").exit());
            everyQueryHasData(swarm, folder.resolve("dashboards"));
            awaitData("ALERTS{alertname=\"terraform-failures\",alertstate=\"firing\",task=\"terraform-plan\"}");

            var replicas = MeshPods.of(swarm, "component=hivemind");
            var leader = swarm.object("swarmcluster", "research-swarm", "default").at("/status/mesh/leader").asText();
            var term = query("max(swarm_hivemind_leader_term)").at("/0/value/1").asText();
            replicas.named(leader).kill();
            // The rule needs a minute without a leader.
            awaitData("max(swarm_hivemind_leader_term offset 70s) > " + term);
            assertEquals("[]",
                    query("count_over_time(ALERTS{alertstate=\"firing\",alertname=~\"Swarm.*\"}[1h])").toString());

            var frozen = MeshPods.of(swarm, "component=hivemind").pods().subList(0, 2);
            frozen.forEach(MeshPods.Pod::freeze);
            try {
                awaitData("ALERTS{alertname=\"SwarmWithoutLeader\",alertstate=\"firing\"}");
            } finally {
                frozen.forEach(MeshPods.Pod::thaw);
            }
        }
    }

    private void everyQueryHasData(LocalSwarm swarm, Path dashboards) throws IOException {
        swarm.swarm("monitoring", "dashboards", "--to", dashboards.toString()).ok();
        var queries = new ArrayList<String>();
        try (var files = Files.list(dashboards)) {
            for (var file : files.toList()) {
                queries.addAll(JSON.readTree(file.toFile()).findValuesAsText("expr"));
            }
        }
        System.out.println(queries.size() + " queries of dashboards");
        assertTrue(queries.size() > 20);
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(5)).untilAsserted(() -> {
            swarm.bash("""
                    swarm task submit --wait -- true
                    swarm topology
                    swarm memory put team/note kept
                    swarm memory get team/note
                    echo "[$(seq -s , 48)]" | swarm model infer pattern-recognition-v1 -
                    """).ok();
            assertEquals(List.of(), queries.stream()
                    .map(query -> query.replace("$namespace", "default")
                            .replace("$swarm", "research-swarm")
                            .replace("$__rate_interval", "1m"))
                    .filter(query -> query("(" + query + ") >= 0").isEmpty())
                    .toList());
        });
    }

    private void awaitData(String query) {
        await(query).atMost(PATIENCE).pollInterval(Duration.ofSeconds(2)).until(() -> !query(query).isEmpty());
    }

    private JsonNode query(String query) {
        var url = URI.create(prometheus + "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
        try (var in = url.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            return JSON.readTree(in).at("/data/result");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
