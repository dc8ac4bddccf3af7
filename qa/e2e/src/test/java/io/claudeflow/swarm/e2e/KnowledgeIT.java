package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** What scripts share: findings, lessons and results. */
@OnSharedSwarm
class KnowledgeIT {
    private final LocalSwarm swarm;

    KnowledgeIT(LocalSwarm swarm) {
        this.swarm = swarm;
    }

    private String result(String name, String spec) {
        return swarm.bash("""
                kubectl apply -f - > /dev/null <<'END'
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: %1$s}
                spec:
                %2$sEND
                kubectl wait --for=jsonpath={.status.finishedAt} swarmtask/%1$s --timeout=2m > /dev/null
                kubectl get swarmtask %1$s -o 'jsonpath={.status.phase} {.status.result}'
                """.formatted(name, spec.indent(2))).ok().out().strip();
    }

    @Test
    void onlyTheLessonOfTheAttemptThatSucceedsIsKept() {
        var spec = """
                retries: {limit: 2}
                task: |
                  [ "$SWARM_ATTEMPT" = 1 ] || known=$(swarm-agent recall | cut -f 4)
                  [ -z "$known" ] || { echo "attempt $SWARM_ATTEMPT: $known"; exit; }
                  swarm-agent learn --lesson "remedy $SWARM_ATTEMPT"
                  [ "$SWARM_ATTEMPT" = 3 ] || { echo '%s' >&2; exit 1; }
                """;
        assertEquals("Completed", result("learns", spec.formatted("the import has too many rows")));
        assertEquals("Completed attempt 2: remedy 3",
                result("recalls", spec.formatted("too many rows in this import")));
    }

    @Test
    void aResultIsKeptUnderItsMemoryKey() {
        assertEquals("Completed 42", result("keeps", "{task: echo 42, result: {memoryKey: answers/last}}"));
        assertEquals("42", swarm.bash("swarm memory get tasks/answers/last").ok().out().strip());
    }

    @Test
    void aTaskFailsAtOnceIfItsExecutorIsNotPlanned() {
        assertEquals("Failed", result("unplanned", "{task: GET /, executor: http}"));
    }
}
