package io.claudeflow.swarm.operator.mesh.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UploadUseTest {
    private static final String JOB = "labels: {swarm.claudeflow.io/job: fix}";
    private static final String EXPIRES = "ttlSecondsAfterFinished: 60";
    private static final String ENDED = "phase: Completed, finishedAt: '2027-01-01T00:00:00Z'";

    private final List<SwarmTask> tasks = new ArrayList<>();
    private Instant now = Instant.parse("2027-01-01T00:00:30Z");
    private final UploadUse use = new UploadUse(() -> tasks, () -> now);

    static SwarmTask task(String yaml) {
        return KubernetesClients.JSON.unmarshal(
                "apiVersion: swarm.claudeflow.io/v1alpha1\nkind: SwarmTask\n" + yaml, SwarmTask.class);
    }

    private static SwarmTask task(String metadata, String spec, String status) {
        return task("metadata: {uid: t, creationTimestamp: '2027-01-01T00:00:00Z', " + metadata
                + "}\nspec: {inputs: [{upload: u}], " + spec + "}"
                + (status.isEmpty() ? "" : "\nstatus: {" + status + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            true  | JOB                    | EXPIRES                                          | ENDED
            true  | JOB                    | EXPIRES, rerun: {number: 1}                      | ENDED, rerun: 1
            true  | generateName: fix-     | executor: llm                                    | ENDED
            true  | generateName: extract- | executor: llm, reuse: extract-0123456789abcdef   | ENDED
            true  | generateName: sample-  | executor: llm, reuse: extract-0123456789abcdef   | ENDED
            false | generateName: sample-  | executor: llm, reuse: mine                       | ENDED
            false | generateName: fix-     | executor: shell                                  | ENDED
            false | generateName: prompt-  | executor: llm, EXPIRES                           | ENDED
            false | JOB                    | executor: llm                                    | ENDED
            false | JOB                    | EXPIRES                                          | phase: Running
            false | JOB                    | EXPIRES, suspend: true                           | phase: Suspended
            false | JOB                    | EXPIRES, rerun: {number: 1}                      | ENDED
            false | JOB                    | EXPIRES, schedule: {cron: '@daily'}              | ENDED
            false | JOB                    | EXPIRES, pullRequest: {}                         | ENDED
            false | JOB                    | EXPIRES, each: {data: u}                         | ENDED
            false | JOB                    | EXPIRES, continues: u                            | ENDED
            """)
    void onlyTheInputsOfEndedJobsAreSpare(boolean spare, String metadata, String spec, String status) {
        tasks.add(task(metadata.replace("JOB", JOB), spec.replace("EXPIRES", EXPIRES), status.replace("ENDED", ENDED)));

        assertEquals(spare ? Set.of("u", "unnamed") : Set.of("unnamed"), use.spare(Set.of("u", "unnamed")).keySet());
    }

    @Test
    void aSharedUploadIsAsOldAsItsLastJobAndStaysForAnyTaskThatNeedsIt() {
        tasks.add(task(JOB, EXPIRES, ENDED.replace("01-01", "01-03")));
        tasks.add(task(JOB, EXPIRES, ENDED));
        assertEquals(Map.of("u", Optional.of(Instant.parse("2027-01-03T00:00:00Z"))), use.spare(Set.of("u")));

        tasks.add(1, task(JOB, EXPIRES, ""));
        assertEquals(Map.of(), use.spare(Set.of("u")));
    }

    @Test
    void anUploadIsToCheckIfAnyOfItsJobsHasItemsToCheck() {
        tasks.add(task(JOB, EXPIRES, ""));
        tasks.add(task(JOB, EXPIRES, ENDED));
        tasks.add(task(JOB, EXPIRES, ENDED + ", items: {total: 3, toCheck: 0}"));
        assertEquals(Set.of(), use.toCheck());

        tasks.add(task(JOB, EXPIRES, ENDED + ", items: {total: 3, toCheck: 1}"));
        assertEquals(Set.of("u"), use.toCheck());
    }

    @Test
    void theCountOfTheWholeTablePrevailsOverTheStatus() {
        var noted = JOB + ", annotations: {swarm.claudeflow.io/to-check: '%s 1 2027-01-01T00:00:00Z'}";
        tasks.add(task(noted.formatted("0 0"), EXPIRES, ENDED + ", items: {total: 3, toCheck: 1}"));
        assertEquals(Set.of(), use.toCheck());

        tasks.set(0, task(noted.formatted("2 2"), EXPIRES, ENDED + ", items: {total: 3, toCheck: 0}"));
        assertEquals(Set.of("u"), use.toCheck());
    }

    @Test
    void aCreationAndARetryAreStartsAlsoAfterTheTaskIsDeleted() {
        var created = now;
        use.changed(task(JOB + ", generation: 1", EXPIRES, ""));
        now = now.plusSeconds(1);
        use.changed(task(JOB + ", generation: 2", EXPIRES + ", cancel: true", "phase: Running"));
        use.changed(task(JOB + ", generation: 2", EXPIRES + ", cancel: true", ENDED));
        assertEquals(Map.of("u", List.of(created)), use.starts());

        use.changed(task(JOB + ", generation: 3", EXPIRES + ", rerun: {number: 1}", ENDED));
        assertEquals(2, use.starts().getOrDefault("u", List.of()).size());

        now = now.plusSeconds(1_000);
        use.changed(task(JOB + ", generation: 3", EXPIRES, ENDED));
        assertEquals(Map.of(), use.starts());
    }
}
