package io.claudeflow.swarm.operator.mesh.job;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.JobReport;
import io.claudeflow.swarm.mesh.hivemind.JobPhase;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.operator.mesh.ledger.DeclaredAgents;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import io.claudeflow.swarm.operator.mesh.ledger.InitialSyncGate;
import io.claudeflow.swarm.operator.mesh.ledger.PodTerminations;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.mesh.memory.MemoryGateway;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.claudeflow.swarm.operator.shared.adapter.kube.PodDiagnosis;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.operator.shared.pod.PodProblem;
import io.claudeflow.swarm.operator.shared.spec.PodSettings;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the Jobs that the ledger wants, deletes the others, and reports their state to the ledger. */
public final class TaskJobs {
    private static final int PRIORITY = 50;
    /** How long after the task's end its pods may take to end by themselves. */
    private static final Duration POD_GRACE_PERIOD = Duration.ofSeconds(5);
    /** How long after its end a script's log is asked for. A cluster whose logs cannot be read at all must not hold up its tasks for ever. */
    private static final Duration LOG_TIMEOUT = Duration.ofMinutes(1);

    private final TaskJobsParts parts;
    private final Map<String, Set<JobStep.Report>> reported = new ConcurrentHashMap<>();
    private @Nullable JobCaches caches;

    public TaskJobs(TaskJobsParts parts) {
        this.parts = parts;
    }

    /** Informers that trigger reconciliations of SwarmTasks. */
    public List<InformerEventSource<?, SwarmTask>> sources(EventSourceContext<SwarmTask> context) {
        var made = new JobCaches(parts.swarm().cluster(), context, parts.ends());
        caches = made;
        return made.sources();
    }

    /** Declarations of all Job pods that may take their step. Only after start. */
    public Collection<AgentDeclaration> declarations() {
        var known = caches;
        return known == null
                ? List.of()
                : known.allPods()
                        .filter(pod -> !pod.isMarkedForDeletion() && pod.getSpec().getServiceAccountName() != null
                                && !new JobPod(pod).phase().equals(JobPod.FAILED))
                        .map(pod -> declared(pod, JobPlan.step(pod)))
                        .toList();
    }

    /**
     * Creates, deletes and reports the Jobs of a task, according to its state in the ledger.
     *
     * @return why its Job cannot be created or its result cannot be read, or empty
     */
    public Optional<String> reconcile(SwarmTask task, TaskState state, TaskSpec spec, SwarmCluster cluster,
            Instant now, KubernetesClient client) {
        var known = caches;
        if (known == null) {
            return Optional.empty();
        }
        String failure = null;
        boolean foreign = spec.place() == StepPlace.FOREIGN_JOB;
        var logs = logs(task, client);
        var pods = known.pods(task);
        for (var step : JobPlan.of(state, foreign, known.jobs(task), pods)) {
            switch (step) {
                case JobStep.Create(var key) -> {
                    var refused = create(task, withVariables(spec, state), key, cluster, client, known);
                    failure = refused == null ? failure : refused;
                }
                case JobStep.Delete(var job) -> remove(job, pods, logs, client);
                case JobStep.Declare(var pod, var key) -> {
                    if (parts.gate().open()) {
                        parts.declarations().one(declared(pod, key));
                    }
                }
                case JobStep.Report report when !due(report) -> {
                    // The ledger has it already, or is not ready for it.
                }
                case JobStep.Report report when report.phase() == JobPhase.SUCCEEDED ->
                    failure = tellResult(task, report, pods, logs, now).orElse(failure);
                case JobStep.Report report ->
                    tell(report, report.reason(), foreign ? logs.masked(report.message()) : report.message());
            }
        }
        return Optional.ofNullable(failure);
    }

    /** Why the pods of a task's Jobs do not run, as far as it is known by now. */
    public Optional<String> problem(SwarmTask task, Instant now, KubernetesClient client) {
        return pods(task).map(pod -> PodDiagnosis.problem(pod, client))
                .flatMap(Optional::stream)
                .filter(problem -> problem.holds(now))
                .map(PodProblem::sentence)
                .findFirst();
    }

    /** Whether a pod of a task's Jobs has not started: the cause may become known later, without an event. */
    public boolean waits(SwarmTask task) {
        return pods(task).anyMatch(PodProblem::waits);
    }

    private Stream<Pod> pods(SwarmTask task) {
        var known = caches;
        return known == null ? Stream.empty() : known.pods(task).stream();
    }

    /**
     * Deletes the Jobs that an ended task leaves behind, except the last one if its pod has ended, which keeps its log.
     *
     * @return when to check again, because a pod is still running; empty: not needed
     */
    public Optional<Duration> tidy(SwarmTask task, Instant finished, Instant now, KubernetesClient client) {
        var known = caches;
        if (known == null) {
            return Optional.empty();
        }
        var jobs = known.jobs(task);
        var pods = known.pods(task);
        var left = Duration.between(now, finished.plus(POD_GRACE_PERIOD));
        var logs = logs(task, client);
        JobPlan.leftovers(!left.isPositive(), jobs, pods).forEach(job -> remove(job, pods, logs, client));
        boolean waits = left.isPositive() && pods.stream().anyMatch(pod -> !new JobPod(pod).allEnded());
        return waits ? Optional.of(left.plusMillis(1)) : Optional.empty();
    }

    private JobLogs logs(SwarmTask task, KubernetesClient client) {
        return new JobLogs(text -> masked(text, task, client), parts.memory(), client);
    }

    /** Foreground deletion: the Job disappears only after its pods. */
    private static void remove(Job job, Collection<Pod> pods, JobLogs logs, KubernetesClient client) {
        pods.stream().filter(pod -> JobPlan.step(pod).equals(JobPlan.step(job))).forEach(logs::save);
        client.resource(job).withPropagationPolicy(DeletionPropagation.FOREGROUND).delete();
    }

    /** Only onExit has such variables, and it runs alone. */
    private static TaskSpec withVariables(TaskSpec spec, TaskState state) {
        var variables = new HashMap<>(spec.environment());
        variables.putAll(state.jobs().getFirst().variables());
        return spec.toBuilder().environment(variables).build();
    }

    /** The claims of a task's Jobs, followed by the Job of that attempt. */
    public static List<HasMetadata> desired(SwarmTask task, TaskSpec spec, StepKey step, SwarmCluster cluster,
            SwarmId swarm, Images images) {
        var objects = new ArrayList<HasMetadata>(
                TaskClaims.desired(task, swarm.cluster(), cluster.getSpec().executor(),
                        PodSettings.of(cluster, Labels.JOB).storageClass()));
        objects.add(TaskJob.desired(task, spec.at(step.path()), step, cluster.getSpec(), swarm, images));
        return objects;
    }

    /** Drops the reports of a task that is over or deleted. */
    public void forget(String taskUid) {
        reported.remove(taskUid);
    }

    /** An image without the agent has nobody who masks its result and its log. */
    private static String masked(String text, SwarmTask task, KubernetesClient client) {
        return text.isEmpty() ? text : new SecretMask(VariableReader.read(task, client).secrets()).on(text);
    }

    private boolean due(JobStep.Report report) {
        return parts.gate().open() && !reported.getOrDefault(report.step().taskUid(), Set.of()).contains(report);
    }

    /** Reports a success with its result. Returns why that has to wait, or empty. */
    private Optional<String> tellResult(SwarmTask task, JobStep.Report report, List<Pod> pods, JobLogs logs,
            Instant now) {
        var pod = pods.stream()
                .filter(one -> one.getMetadata().getUid().equals(report.podUid()))
                .findAny()
                .orElseThrow();
        var read = logs.result(pod, report.message());
        if (read.isEmpty()) {
            if (new JobPod(pod).finished().filter(end -> now.isBefore(end.plus(LOG_TIMEOUT))).isPresent()) {
                return Optional.of("the script has succeeded, but its result is the end of the log of pod "
                        + pod.getMetadata().getName() + ", which cannot be read yet");
            }
            parts.eventRecorder()
                    .warning(task, "ResultNotRead",
                            "pod " + pod.getMetadata().getName() + ": the result " + JobResult.NOT_READ.flaw());
        }
        var result = read.orElse(JobResult.NOT_READ);
        tell(report, result.flaw(), result.text());
        return Optional.empty();
    }

    private void tell(JobStep.Report report, @Nullable String reason, String message) {
        var uid = report.step().taskUid();
        parts.hivemind()
                .ask(new JobReport(report.step(), report.podUid(), report.phase(),
                        report.exitCode(), reason, message), TraceContext.ofUid(uid));
        reported.computeIfAbsent(uid, _ -> ConcurrentHashMap.newKeySet()).add(report);
    }

    /** Declaration of a Job's pod: an agent for one step, with the pod's name. */
    private static AgentDeclaration declared(Pod pod, StepKey step) {
        var meta = pod.getMetadata();
        return new AgentDeclaration(meta.getUid(), meta.getName(), meta.getUid(), Labels.JOB, PRIORITY, List.of(),
                List.of(), Map.of(), 1, false, 1, step);
    }

    private @Nullable String create(SwarmTask task, TaskSpec spec, StepKey step, SwarmCluster cluster,
            KubernetesClient client, JobCaches known) {
        for (var object : desired(task, spec, step, cluster, parts.swarm(), parts.images())) {
            var refused = object instanceof Job job
                    ? create(job, task, client, known)
                    : create(object, task, client);
            if (refused != null) {
                return refused;
            }
        }
        return null;
    }

    private @Nullable String create(Job job, SwarmTask task, KubernetesClient client, JobCaches known) {
        try {
            known.made(task, client.resource(job).create());
            parts.eventRecorder().normal(task, "JobCreated", "made Job " + job.getMetadata().getName());
            return null;
        } catch (KubernetesClientException e) {
            return refusal(job, task, e, client);
        }
    }

    /** Creates a claim. An existing one is not changed, because claims can hardly change, and one of another owner is not mounted. */
    private static @Nullable String create(HasMetadata claim, SwarmTask task, KubernetesClient client) {
        var there = client.resource(claim).get();
        if (there != null) {
            boolean owned = !claim.getMetadata().getOwnerReferences().isEmpty();
            var labels = there.getMetadata().getLabels();
            boolean ours = owned
                    ? Owner.controls(task, there)
                    : labels != null && Labels.MESH_OPERATOR.equals(labels.get(Labels.MANAGED_BY));
            return ours ? null : foreign(claim);
        }
        try {
            client.resource(claim).create();
            return null;
        } catch (KubernetesClientException e) {
            return e.getCode() == HttpURLConnection.HTTP_CONFLICT ? null : refusal(claim, task, e, client);
        }
    }

    private static String foreign(HasMetadata object) {
        return object.getKind() + " " + object.getMetadata().getName()
                + " belongs to somebody else, or to a former task that is still going away, and is not touched";
    }

    private static @Nullable String refusal(HasMetadata object, SwarmTask task, KubernetesClientException cause,
            KubernetesClient client) {
        var name = object.getKind() + " " + object.getMetadata().getName();
        if (cause.getCode() == HttpURLConnection.HTTP_CONFLICT) {
            var there = client.resource(object).get();
            return there == null || Owner.controls(task, there) ? null : foreign(object);
        }
        return switch (ApplyResult.of(cause)) {
            case ApplyResult.Refused<?> refused -> name + " was refused: " + refused.words();
            case ApplyResult<?> _ -> null;
        };
    }

    /** Dependencies of this class. */
    public record TaskJobsParts(SwarmId swarm, Images images, HivemindClient hivemind, MemoryGateway memory,
            DeclaredAgents declarations,
            InitialSyncGate gate, PodTerminations ends, EventRecorder eventRecorder) {}
}
