package io.claudeflow.swarm.operator.mesh.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.hivemind.JobAttempt;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.operator.TaskStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobPlanTest {
    private final List<Job> jobs = new ArrayList<>();
    private final List<Pod> pods = new ArrayList<>();
    private boolean foreign;

    private static StepKey key(int attempt) {
        return new StepKey("uid", "", attempt);
    }

    private static Map<String, String> about(int attempt) {
        return Map.of(Labels.ATTEMPT, String.valueOf(attempt), Labels.STEP_PATH, "", Labels.TASK_NAME, "t",
                Labels.RELEASE, Release.VERSION);
    }

    private static JobBuilder job(int attempt) {
        return new JobBuilder().withNewMetadata()
                .withName("job-" + attempt)
                .addToLabels(Labels.TASK, "uid")
                .withAnnotations(about(attempt))
                .endMetadata();
    }

    private static Job failed(int attempt) {
        return job(attempt).withNewStatus()
                .addNewCondition()
                .withType("Failed")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();
    }

    private static Pod pod(int attempt, String phase, @Nullable Integer exit, @Nullable String reason,
            @Nullable String message) {
        var pod = new PodBuilder().withNewMetadata()
                .withName("pod-" + attempt)
                .withUid("pod-uid-" + attempt)
                .withCreationTimestamp("2026-01-01T00:00:0" + attempt + "Z")
                .addToLabels(Labels.TASK, "uid")
                .withAnnotations(about(attempt))
                .endMetadata()
                .withNewStatus()
                .withPhase(phase);
        if (exit != null) {
            return pod.addNewContainerStatus()
                    .withName(Labels.JOB)
                    .withNewState()
                    .withNewTerminated()
                    .withExitCode(exit)
                    .withReason(reason)
                    .withMessage(message)
                    .endTerminated()
                    .endState()
                    .endContainerStatus()
                    .endStatus()
                    .build();
        }
        return reason == null
                ? pod.endStatus().build()
                : pod.addNewContainerStatus()
                        .withName(Labels.JOB)
                        .withNewState()
                        .withNewWaiting()
                        .withReason(reason)
                        .withMessage(message)
                        .endWaiting()
                        .endState()
                        .endContainerStatus()
                        .endStatus()
                        .build();
    }

    private List<String> plan(TaskPhase phase, int attempts, JobAttempt... wanted) {
        var state = TaskStateBuilder.task("uid", phase).attempts(attempts).jobs(wanted).build();
        return JobPlan.of(state, foreign, jobs, pods).stream().map(JobPlanTest::shown).toList();
    }

    private static String shown(JobStep step) {
        return switch (step) {
            case JobStep.Create(var key) -> "create " + key.attempt();
            case JobStep.Delete(var job) -> "delete " + job.getMetadata().getName();
            case JobStep.Declare(var pod, var key) -> "declare " + pod.getMetadata().getName() + " for "
                    + key.attempt();
            case JobStep.Report report -> report.phase() + " " + report.step().attempt() + " " + report.exitCode()
                    + " " + report.reason() + ": " + report.message();
        };
    }

    private static JobAttempt wanted(int attempt) {
        return new JobAttempt(key(attempt), false, Map.of());
    }

    private static JobAttempt begun(int attempt) {
        return new JobAttempt(key(attempt), true, Map.of());
    }

    @Test
    void aJobOfAnotherReleaseIsMadeAnewUnlessItsStepHasBegun() {
        jobs.add(job(1).editMetadata().removeFromAnnotations(Labels.RELEASE).endMetadata().build());
        pods.add(pod(1, "Running", null, null, null));

        assertEquals(List.of("declare pod-1 for 1"), plan(TaskPhase.RUNNING, 1, begun(1)));
        assertEquals(List.of("delete job-1"), plan(TaskPhase.PENDING, 1, wanted(1)));
    }

    @Test
    void theNextJobWaitsUntilTheOneBeforeIsGoneWithItsPods() {
        assertEquals(List.of("create 1"), plan(TaskPhase.PENDING, 1, wanted(1)));
        jobs.add(failed(1));
        pods.add(pod(1, "Running", null, null, null));
        assertEquals(List.of("delete job-1"), plan(TaskPhase.PENDING, 2, wanted(2)));
        jobs.clear();
        assertEquals(List.of(), plan(TaskPhase.PENDING, 2, wanted(2)), "its pod is still there");
        pods.clear();
        assertEquals(List.of("create 2"), plan(TaskPhase.PENDING, 2, wanted(2)));
    }

    @Test
    void ourPodIsDeclaredAndSpeaksForItself() {
        jobs.add(job(1).build());
        assertEquals(List.of(), plan(TaskPhase.PENDING, 1, wanted(1)), "no pod yet");
        pods.add(pod(1, "Pending", null, null, null));
        assertEquals(List.of("declare pod-1 for 1"), plan(TaskPhase.PENDING, 1, wanted(1)));
        pods.set(0, pod(1, "Succeeded", 0, "Completed", "x"));
        assertEquals(List.of(), plan(TaskPhase.RUNNING, 1, begun(1)), "its result is on the way, or its lease ends");
        pods.set(0, pod(1, "Failed", 137, "OOMKilled", ""));
        assertEquals(List.of("FAILED 1 137 OOMKilled: its pod failed with exit code 137 (OOMKilled)"),
                plan(TaskPhase.RUNNING, 1, begun(1)));
    }

    @Test
    void whatIsGoneIsLost() {
        assertEquals(List.of("GONE 1 null null: its Job is gone"), plan(TaskPhase.RUNNING, 1, begun(1)));
        jobs.add(failed(1));
        assertEquals(List.of("GONE 1 null null: its pod is gone"), plan(TaskPhase.RUNNING, 1, begun(1)));
    }

    @Test
    void aForeignImageIsToldOfFromOutside() {
        foreign = true;
        jobs.add(job(1).build());
        pods.add(pod(1, "Running", null, null, null));
        assertEquals(List.of("STARTED 1 null null: "), plan(TaskPhase.PENDING, 1, wanted(1)));
        assertEquals(List.of(), plan(TaskPhase.RUNNING, 1, begun(1)));
        pods.set(0, pod(1, "Succeeded", 0, "Completed", "42"));
        assertEquals(List.of("SUCCEEDED 1 0 null: 42"), plan(TaskPhase.RUNNING, 1, begun(1)));
        pods.set(0, pod(1, "Failed", 3, "Error", "no such file\n"));
        assertEquals(List.of("FAILED 1 3 null: its pod failed with exit code 3: no such file"),
                plan(TaskPhase.RUNNING, 1, begun(1)));
        pods.set(0, pod(1, "Pending", null, "ErrImageNeverPull", "busybox is not present"));
        assertEquals(List.of("FAILED 1 null ErrImageNeverPull: busybox is not present"),
                plan(TaskPhase.PENDING, 1, wanted(1)));
        pods.set(0, pod(1, "Pending", null, "ImagePullBackOff", "later"));
        assertEquals(List.of(), plan(TaskPhase.PENDING, 1, wanted(1)), "the start timeout decides");
    }

    @Test
    void theLastJobOfATaskThatHasEndedStaysWithItsLog() {
        jobs.add(failed(1));
        jobs.add(job(2).build());
        pods.add(pod(2, "Running", null, null, null));
        assertEquals(List.of(), plan(TaskPhase.COMPLETED, 2));
        assertEquals(List.of("job-1"), leftovers(false), "the other one's pod is about to end");
        assertEquals(List.of("job-1", "job-2"), leftovers(true));
        pods.set(0, pod(2, "Succeeded", 0, null, null));
        assertEquals(List.of("job-1"), leftovers(true));
    }

    private static ContainerStatus ended(String name, int exitCode) {
        return new ContainerStatusBuilder().withName(name)
                .withNewState()
                .withNewTerminated()
                .withExitCode(exitCode)
                .endTerminated()
                .endState()
                .build();
    }

    @Test
    void aSidecarThatNeverEndsDecidesNothingAndItsPodGoes() {
        foreign = true;
        jobs.add(job(1).build());
        var proxy = new ContainerStatusBuilder().withName("a-proxy")
                .withNewState()
                .withNewRunning()
                .endRunning()
                .endState()
                .build();
        pods.add(pod(1, "Running", 0, "Completed", "42").edit()
                .editStatus()
                .addToContainerStatuses(0, proxy)
                .endStatus()
                .build());

        assertEquals(List.of("SUCCEEDED 1 0 null: 42"), plan(TaskPhase.RUNNING, 1, begun(1)));
        assertEquals(List.of("job-1"), leftovers(true));
    }

    @Test
    void theExitCodeOfASidecarIsNotThatOfTheScript() {
        foreign = true;
        jobs.add(job(1).build());
        pods.add(pod(1, "Failed", 0, "Completed", "42").edit()
                .editStatus()
                .addToContainerStatuses(0, ended("a-proxy", 9))
                .endStatus()
                .build());
        assertEquals(List.of("SUCCEEDED 1 0 null: 42"), plan(TaskPhase.RUNNING, 1, begun(1)));

        pods.set(0,
                pod(1, "Failed", 3, "Error", "no").edit()
                        .editStatus()
                        .addToInitContainerStatuses(ended("native", 143))
                        .endStatus()
                        .build());
        assertEquals(List.of("FAILED 1 3 null: its pod failed with exit code 3: no"),
                plan(TaskPhase.RUNNING, 1, begun(1)));
    }

    @Test
    void anInitContainerThatFailsIsTheCauseUnlessItIsASidecar() {
        jobs.add(job(1).build());
        pods.add(pod(1, "Failed", null, "PodInitializing", "").edit()
                .withNewSpec()
                .addNewInitContainer()
                .withName("native")
                .withRestartPolicy("Always")
                .endInitContainer()
                .endSpec()
                .editStatus()
                .addToInitContainerStatuses(ended("native", 143), ended("redirect", 4))
                .endStatus()
                .build());

        assertEquals(List.of("FAILED 1 4 null: its pod failed with exit code 4"),
                plan(TaskPhase.PENDING, 1, wanted(1)));
    }

    @Test
    void aScriptThatExitsWithZeroAtItsDeadlineHasNotSucceeded() {
        foreign = true;
        jobs.add(job(1).build());
        var pod = pod(1, "Running", 0, "Completed", "half").edit()
                .withNewSpec()
                .withActiveDeadlineSeconds(5L)
                .endSpec()
                .editStatus()
                .withStartTime("2026-01-01T00:00:01Z")
                .endStatus()
                .build();
        pod.getStatus()
                .getContainerStatuses()
                .getFirst()
                .getState()
                .getTerminated()
                .setFinishedAt("2026-01-01T00:00:06Z");
        pods.add(pod);

        assertEquals(List.of(), plan(TaskPhase.RUNNING, 1, begun(1)));
    }

    @ParameterizedTest
    @CsvSource({"deadline, 6, true", "deletion, 6, true", "disruption, 6, true", "deletion, 55, false",
        "disruption, 55, false", "eviction, 6, false"})
    void aPodThatIsStoppedLongAfterItsScriptKeepsItsResult(String stop, int finishedAt, boolean succeeded) {
        foreign = true;
        jobs.add(job(1).build());
        var minute = "2026-01-01T00:01:00Z";
        var pod = pod(1, "Failed", 0, "Completed", "42");
        var status = pod.getStatus();
        status.getContainerStatuses()
                .getFirst()
                .getState()
                .getTerminated()
                .setFinishedAt("2026-01-01T00:00:%02dZ".formatted(finishedAt));
        switch (stop) {
            case "deadline" -> {
                pod.setSpec(new PodSpecBuilder().withActiveDeadlineSeconds(60L).build());
                status.setStartTime("2026-01-01T00:00:00Z");
                status.setReason("DeadlineExceeded");
            }
            case "deletion" -> {
                pod.getMetadata().setDeletionTimestamp("2026-01-01T00:01:30Z");
                pod.getMetadata().setDeletionGracePeriodSeconds(30L);
            }
            case "disruption" -> status.setConditions(List.of(new PodConditionBuilder().withType("DisruptionTarget")
                    .withStatus("True")
                    .withLastTransitionTime(minute)
                    .build()));
            default -> status.setReason("Evicted");
        }
        pods.add(pod);

        assertEquals(succeeded, plan(TaskPhase.RUNNING, 1, begun(1)).contains("SUCCEEDED 1 0 null: 42"));
    }

    @Test
    void aNativeSidecarThatCanNeverStartFailsTheAttempt() {
        jobs.add(job(1).build());
        pods.add(pod(1, "Pending", null, "PodInitializing", "").edit()
                .withNewSpec()
                .addNewInitContainer()
                .withName("native")
                .withRestartPolicy("Always")
                .endInitContainer()
                .endSpec()
                .editStatus()
                .addNewInitContainerStatus()
                .withName("native")
                .withNewState()
                .withNewWaiting("no such name", "InvalidImageName")
                .endState()
                .endInitContainerStatus()
                .endStatus()
                .build());

        var plan = plan(TaskPhase.PENDING, 1, wanted(1));
        assertTrue(plan.stream().anyMatch(step -> step.matches("FAILED .*no such name.*")), plan::toString);
    }

    private List<String> leftovers(boolean overdue) {
        return JobPlan.leftovers(overdue, jobs, pods).stream().map(job -> job.getMetadata().getName()).toList();
    }
}
