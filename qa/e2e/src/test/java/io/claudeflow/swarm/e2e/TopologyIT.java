package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who is given what work follows from the topology, also when the hub is gone, and when the topology is another one. */
@Tag("thorough")
class TopologyIT {
    private static final String GRAPH = """
            apiVersion: swarm.claudeflow.io/v1alpha1
            kind: SwarmTask
            metadata: {name: graph}
            spec:
              subtasks:
              - {name: part, task: echo $SWARM_AGENT, items: [a, b]}
              - {name: whole, task: 'echo by $SWARM_AGENT', dependsOn: [part]}
            """;

    private static String round(String name) {
        return """
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: %s}
                spec:
                  task: echo $SWARM_RESULT_A $SWARM_RESULT_B $SWARM_RESULT_C $SWARM_RESULT_D
                  subtasks:
                  - {name: a, task: echo $SWARM_AGENT}
                  - {name: b, task: echo $SWARM_AGENT}
                  - {name: c, task: echo $SWARM_AGENT}
                  - {name: d, task: echo $SWARM_AGENT}
                """.formatted(name);
    }

    /** Five tasks at once, for whoever is given them, and one of the hub's own. */
    private static String tasks(String name) {
        return IntStream.range(0, 5).mapToObj(n -> task(name + "-" + n, "")).collect(Collectors.joining())
                + task(name + "-own", "agentSelector: {name: hub}");
    }

    private static String task(String name, String wish) {
        return """
                ---
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: %s}
                spec:
                  task: |
                    sleep 0.5
                    echo $SWARM_AGENT
                  %s
                """.formatted(name, wish);
    }

    @Test
    void inAStarTheHubIsGivenOnlyWhatNoSpokeMayDo(@TempDir Path folder) throws Exception {
        try (var swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data"))
                .up("examples/star-cluster.yaml")) {
            await("a queen of three", () -> queen(swarm).equals("hub")
                    && drawn(swarm).lines().filter(line -> line.contains("Connected")).count() == 3);

            assertEquals(Set.of("deputy", "spoke"), doers(swarm, "star"));
            assertEquals("hub", doer(swarm, "star-own"));
            swarm.kubectlWithInput(GRAPH, "create", "-f", "-").ok();
            assertTrue(doer(swarm, "graph").equals("by hub"), () -> result(swarm, "graph"));

            swarm.kubectl("delete", "swarmagent", "hub").ok();
            await("another hub", () -> queen(swarm).equals("deputy"));
            assertEquals(Set.of("spoke"), doers(swarm, "deputy"));
            swarm.kubectl("apply", "-f", "examples/star-cluster.yaml").ok();
            await("the hub again", () -> queen(swarm).equals("hub"));
            assertEquals("hub", doer(swarm, "deputy-own"), "it waited for the hub");

            swarm.kubectlWithInput(tasks("kept"), "create", "-f", "-").ok();
            swarm.kubectl("patch", "swarmcluster", "places", "--type=merge", "-p", "{\"spec\":{\"topology\":\"mesh\"}}")
                    .ok();
            assertTrue(ended(swarm, "kept").contains("spoke"));
            await("a mesh", () -> doers(swarm, "mesh-" + System.nanoTime()).contains("hub"));
        }
    }

    @Test
    void inARingEachStepIsTheNextMembers(@TempDir Path folder) throws Exception {
        try (var swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data"))
                .up("examples/ring-cluster.yaml")) {
            await("a ring of three", () -> walk(swarm, "early-" + System.nanoTime()).contains("executor reviewer"));
            assertEquals("planner executor reviewer planner", walk(swarm, "whole"));
            swarm.kubectl("delete", "swarmagent", "executor").ok();
            assertEquals("planner reviewer planner reviewer", walk(swarm, "repaired"));
        }
    }

    @Test
    void inATreeATeamDoesItAndItsCoordinatorGathers(@TempDir Path folder) throws Exception {
        try (var swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data"))
                .up("examples/hierarchical-cluster.yaml")) {
            await("a tree of six", () -> drawn(swarm).lines().filter(line -> line.contains("Connected")).count() == 6);
            var tree = drawn(swarm);
            // Each team has two coders. Further items would go to idle agents of the other team.
            swarm.kubectlWithInput(GRAPH, "create", "-f", "-").ok();
            var gatherer = doer(swarm, "graph").substring("by ".length());
            var parts = swarm.object("swarmtask", "graph", "default").path("status").path("subtasks").path(0);
            parts.path("agents")
                    .forEach(agent -> assertTrue(below(tree, gatherer).contains(agent.asText()),
                            () -> agent + " is not below " + gatherer + ":\n" + tree));

            var under = below(tree, "second").getFirst();
            var other = below(tree, "lead").stream().filter(agent -> !agent.equals("second")).findFirst().orElseThrow();
            var talk = new StringBuilder(
                    script("answers", "second", "q=$(swarm-agent recv --wait 30s); swarm-agent reply \"$q: yes\""));
            talk.append(script("asks", under, "swarm-agent ask --wait 30s second 'may I?'"));
            talk.append(script("sideways", under, "swarm-agent send " + other + " psst 2>&1 || true"));
            swarm.kubectlWithInput(talk.toString(), "create", "-f", "-").ok();
            assertEquals("may I?: yes", doer(swarm, "asks"));
            assertEquals("swarm-agent: topology hierarchical: no edge leads from " + under + " to " + other
                    + "; it may speak to second", doer(swarm, "sideways"));

            swarm.kubectl("delete", "swarmagent", "lead").ok();
            await("another root", () -> drawn(swarm).contains("queen is second"));
        }
    }

    private static String script(String name, String agent, String line) {
        return """
                ---
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: %s}
                spec:
                  agentSelector: {name: %s}
                  task: |
                    %s
                """.formatted(name, agent, line);
    }

    private static String drawn(LocalSwarm swarm) {
        return swarm.swarm("topology", "--data-dir", swarm.dataDirectory().toString()).ok().out();
    }

    /** Who is drawn directly below that coordinator. */
    private static List<String> below(String tree, String coordinator) {
        var deep = Pattern.compile("^(│|  ) *[├└]─ ([a-z]+).*");
        var flat = Pattern.compile("^[├└]─ ([a-z]+).*");
        return tree.lines()
                .map((coordinator.equals("second") ? deep : flat)::matcher)
                .filter(Matcher::matches)
                .map(match -> match.group(match.groupCount()))
                .toList();
    }

    private static String walk(LocalSwarm swarm, String name) {
        swarm.kubectlWithInput(round(name), "create", "-f", "-").ok();
        return doer(swarm, name);
    }

    private static String queen(LocalSwarm swarm) {
        return swarm.object("swarmcluster", "places", "default").path("status").path("mesh").path("queen").asText();
    }

    /** The agents that did the tasks for whoever is given them. */
    private static Set<String> doers(LocalSwarm swarm, String name) {
        swarm.kubectlWithInput(tasks(name), "create", "-f", "-").ok();
        return ended(swarm, name);
    }

    private static Set<String> ended(LocalSwarm swarm, String name) {
        await("the ends of " + name,
                () -> IntStream.range(0, 5).noneMatch(n -> result(swarm, name + "-" + n).isEmpty()));
        return IntStream.range(0, 5).mapToObj(n -> result(swarm, name + "-" + n)).collect(Collectors.toSet());
    }

    private static String doer(LocalSwarm swarm, String task) {
        await("the end of " + task, () -> !result(swarm, task).isEmpty());
        return result(swarm, task);
    }

    private static String result(LocalSwarm swarm, String name) {
        return StreamSupport.stream(swarm.tasks().spliterator(), false)
                .filter(task -> task.path("metadata").path("name").asText().equals(name))
                .findFirst()
                .map(task -> task.path("status").path("result").asText())
                .orElse("");
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(300)).until(condition);
    }
}
