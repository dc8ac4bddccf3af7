package io.claudeflow.swarm.localswarm.board;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadinessTest {
    private static KubeObject cluster(long term, String agentsReady, int observed) throws IOException {
        return new KubeObject(new ObjectMapper().readTree(
                """
                        {"metadata":{"name":"a","namespace":"n","uid":"u","generation":2},
                         "status":{"phase":"Ready","observedGeneration":%d,"mesh":{"term":%d},"agents":{"connected":3},"conditions":[
                          {"type":"Ready","status":"True","reason":"AllReady","message":"all is well"},
                          {"type":"HiveMindReady","status":"True"},{"type":"AgentsReady","status":"%s"}]}}"""
                        .formatted(observed, term, agentsReady)));
    }

    @Test
    void aNewClusterIsReadyWhenItSaysSo() throws IOException {
        var readiness = new Readiness(Map.of());
        assertTrue(readiness.ready(cluster(1, "True", 2)));
        assertFalse(readiness.ready(cluster(1, "False", 2)));
        assertFalse(readiness.ready(cluster(1, "True", 1)), "its status is about an older spec");
    }

    @Test
    void whatTheRunBeforeLeftDoesNotCount() throws IOException {
        var readiness = new Readiness(Map.of("u", 4L));
        assertFalse(readiness.ready(cluster(4, "True", 2)));
        assertTrue(readiness.ready(cluster(5, "True", 2)));
        assertEquals(new BoardRow("swarmcluster", "n/a", "Starting", ""),
                BoardRow.cluster(cluster(4, "True", 2), readiness));
    }

    @Test
    void aClusterThatWasCreatedAgainOrHasLostItsLedgerBecomesReady() throws IOException {
        assertTrue(new Readiness(Map.of("deleted", 1L)).ready(cluster(1, "True", 2)));
        assertTrue(new Readiness(Map.of("u", 4L)).ready(cluster(1, "True", 2)));
    }

    @ParameterizedTest
    @CsvSource({"2026-12-22T10:00:00Z,Starting", "2026-12-22T10:00:07Z,Ready"})
    void aPodIsAsItIsSinceThisStart(String changed, String state) {
        var pod = ManifestReader.document("pod",
                "{metadata: {namespace: n, name: p}, status: {phase: Running, conditions: [{type: "
                        + "Ready, status: 'True', lastTransitionTime: '" + changed + "'}]}}");
        assertEquals(new BoardRow("pod", "n/p", state, ""),
                BoardRow.pod(new KubeObject(pod), Instant.parse("2026-12-22T10:00:07.9Z")));
    }

    @Test
    void aStartSaysWhatItWaitsFor() throws IOException {
        var board = new Board(new Readiness(Map.of("u", 4L)), Instant.EPOCH);
        assertEquals(List.of("no pod of the operator is ready"), board.unready(List.of()));
        assertEquals(List.of("n/a: not there yet"), board.unready(List.of("n/a")));
        board.put(Board.Part.CLUSTER, cluster(4, "True", 2));
        assertEquals(List.of("n/a: the hive-mind has reported no leader since this start"),
                board.unready(List.of("n/a")));
        board.put(Board.Part.CLUSTER, cluster(5, "False", 2));
        assertEquals(List.of("n/a: AgentsReady is False"), board.unready(List.of("n/a")));

        board.put(Board.Part.CLUSTER, new KubeObject(ManifestReader.document("cluster", """
                metadata: {namespace: lab, name: a}
                status: {conditions: [{type: Ready, status: 'True'}, {type: HiveMindReady, status: 'True'},
                  {type: AgentsReady, status: 'True'}, {type: LlmReady, status: 'True'}]}
                """)));
        board.put(Board.Part.POD, new KubeObject(ManifestReader.document("pod", """
                metadata: {namespace: lab, name: p}
                status: {phase: Running, containerStatuses: [{restartCount: 2, state: {running: {}}}]}
                """)));
        assertEquals(List.of("lab/a: no pod of model-gateway is ready",
                "pod lab/p is running but not ready, after 2 restarts"), board.unready(List.of("lab/a")));
    }

    @ParameterizedTest
    @CsvSource({"2026-12-22T10:00:00Z,True,false", "2026-12-22T10:00:07Z,False,false",
        "2026-12-22T10:00:07Z,True,true"})
    void aMemoryIsReadyWhenAGatewayOfThisRunIs(String started, String status, boolean ready) {
        var board = new Board(new Readiness(Map.of()), Instant.parse("2026-12-22T10:00:07.9Z"));
        board.put(Board.Part.CLUSTER, new KubeObject(ManifestReader.document("cluster", """
                metadata: {namespace: lab, name: a}
                status: {conditions: [{type: Ready, status: 'True'}, {type: HiveMindReady, status: 'True'},
                  {type: AgentsReady, status: 'True'}, {type: MemoryReady, status: 'True'}]}
                """)));
        board.put(Board.Part.POD,
                new KubeObject(ManifestReader.document("pod",
                        """
                                metadata: {namespace: lab, name: p, labels: {swarm.claudeflow.io/cluster: a, component: memory-gateway}}
                                status: {conditions: [{type: Ready, status: '%s'}], containerStatuses: [{state: {running: {startedAt: '%s'}}}]}
                                """
                                .formatted(status, started))));
        assertEquals(ready, board.ready(List.of("lab/a")));
    }
}
