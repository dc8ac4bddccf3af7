package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** A load that rises and falls, for the guide's research-swarm on any cluster. */
record LoadWave(Function<String, Command.Answer> bash) {
    /**
     * Ends with three agents, while a task on an agent that came later still runs.
     *
     * @param scaleUp the rules for growth, as YAML
     */
    void riseAndFall(int most, String scaleUp) {
        patch("{maxAgents: " + most
                + ", metrics: [{type: custom, name: task_queue_depth, target: 1}],"
                + " behavior: {scaleUp: " + scaleUp + ", scaleDown: {stabilizationWindowSeconds: 5}}}");
        var begun = Instant.now();
        bash.apply(
                """
                        task() { printf 'apiVersion: swarm.claudeflow.io/v1alpha1\\nkind: SwarmTask\\nmetadata: {name: %%s}\\nspec: %%s\\n---\\n' "$@"; }
                        for n in $(seq %d); do task wave-$n '{task: sleep 900}'; done | kubectl apply -f -
                        task long '{task: sleep 900, priority: critical, agentSelector: {name: coder-1}}' | kubectl apply -f -
                        """
                        .formatted(2 * most))
                .ok();
        var inRatios = new LoadWave(command -> {
            checkRatios();
            return bash.apply(command);
        });
        // A tenth are coordinators.
        inRatios.await("kubectl get swarmagents -o 'jsonpath={.items[?(@.status.running==1)].metadata.name}' | wc -w",
                String.valueOf(most - Math.ceilDiv(most, 10)));
        System.out.println(most + " agents work after " + Duration.between(begun, Instant.now()).toMillis() + " ms");
        await("kubectl describe hpa",
                "task_queue_depth: [0-9]+, target 1 per agent.* " + most + " current.*Autoscaled.*to " + most
                        + " agents");

        bash.apply("kubectl delete swarmtask --wait=false wave-{1.." + 2 * most + "}").ok();
        inRatios.await("echo $(kubectl get swarmagents -o name | sed s/.*swarm-//).",
                "^coder-1 coordinator-. researcher-.\\.");
        assertEquals("Running 1",
                bash.apply("kubectl get swarmtask long -o 'jsonpath={.status.phase} {.status.attempts}'").ok().out());
        bash.apply("kubectl delete swarmtask long").ok();
    }

    /** Neither the same manifest without {@code replicas} nor a smaller size by hand interrupts a step. Ends with three agents. */
    void keepRunningSteps() {
        bash.apply(
                """
                        kubectl scale swarmcluster research-swarm --replicas=5
                        for n in 1 2 3 4; do
                          printf 'apiVersion: swarm.claudeflow.io/v1alpha1\\nkind: SwarmTask\\nmetadata: {name: kept-%s}\\nspec: {task: sleep 900}\\n---\\n' $n
                        done | kubectl apply -f -
                        """)
                .ok();
        var steps = "kubectl get swarmtask kept-{1..4} -o 'jsonpath={range .items[*]}{.status.phase} {.status.attempts},{end}'";
        var size = "kubectl get swarmcluster research-swarm -o 'jsonpath={.spec.replicas} {.status.replicas} {.status.autoscaling.scale.replicas}'";
        await(steps, "^(Running 1,){4}$");
        var before = bash.apply(size).ok().out();
        bash.apply("""
                kubectl patch swarmcluster research-swarm --type=json -p '[{"op": "remove", "path": "/spec/replicas"}]'
                """).ok();
        await(size, "^" + before + "$");
        bash.apply("kubectl scale swarmcluster research-swarm --replicas=3").ok();
        await(size, "^3 [45] 3$");
        assertEquals("Running 1,".repeat(4), bash.apply(steps).ok().out());
        bash.apply("kubectl delete swarmtask kept-{1..4}").ok();
        await(size, "^3 3 3$");
    }

    /** Each type is within one agent of its share, unless the operator is just creating or deleting some. */
    private void checkRatios() {
        var words = List
                .of(bash.apply("kubectl get swc,swa -o 'jsonpath={.items[*].spec.replicas} {.items[*].spec.type}'")
                        .ok()
                        .out()
                        .split(" ", -1));
        int size = Integer.parseInt(words.getFirst());
        if (words.size() == 1 + size) {
            Map.of("coordinator", 0.1, "researcher", 0.3, "coder", 0.4, "analyst", 0.2)
                    .forEach((type, share) -> assertEquals(share * size, Collections.frequency(words, type), 0.999,
                            words::toString));
        }
    }

    /** Three agents have no analyst, so only a warm one can do its work. */
    void standIn() {
        patch("{maxAgents: 3, warm: 1, warmResources: {cpu: 10m}}");
        await("echo $(kubectl get swarmagents -o name | sed s/.*swarm-//).",
                "^coder-. coordinator-. researcher-. warm-0\\.");
        bash.apply("""
                kubectl apply -f - <<'END'
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: analysis}
                spec: {agentType: analyst, task: echo $SWARM_AGENT as $AGENT_TYPE}
                END
                """).ok();
        await("kubectl get swarmtask analysis -o 'jsonpath={.status.result}'", "^research-swarm-warm-0 as analyst");
        await("kubectl get pod research-swarm-warm-0 -o 'jsonpath={.spec.containers[0].resources.requests.cpu}'",
                "^10m$");
        await("kubectl get swarmcluster research-swarm -o 'jsonpath={.status.phase} {.status.replicas} {.status.mesh.connectedAgents.warm} {.status.agents.connected}'",
                "^Ready 3 1 3$");
    }

    /** A script's custom metric and its processor time both arrive. */
    void measure() {
        patch("{maxAgents: 3, metrics: [{type: custom, name: repositories, target: 10}, {type: cpu, target: 80}]}");
        await("kubectl describe swarmcluster", "metric repositories is missing");
        bash.apply("""
                kubectl apply -f - <<'END'
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: spins}
                spec: {task: "swarm-agent metric repositories 45 && while :; do :; done"}
                END
                """).ok();
        await("kubectl describe hpa", "repositories: 45, target 10 per agent\\s+cpu: [1-9][0-9]+%, target 80%");
        bash.apply("kubectl delete swarmtask spins").ok();
    }

    void patch(String autoscaling) {
        bash.apply(
                "kubectl patch swarmcluster research-swarm --type=merge -p 'spec: {autoscaling: " + autoscaling + "}'")
                .ok();
    }

    void await(String command, String pattern) {
        Awaitility.await(command)
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> bash.apply(command),
                        answer -> Pattern.compile(pattern, Pattern.DOTALL).matcher(answer.out()).find());
    }
}
