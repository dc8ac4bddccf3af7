package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.local.kubelet.ContainerState.Running;
import io.claudeflow.swarm.local.kubelet.ContainerState.Terminated;
import io.claudeflow.swarm.local.kubelet.ContainerState.Waiting;
import io.claudeflow.swarm.local.kubelet.PodReport.ContainerView;
import io.claudeflow.swarm.local.kubelet.stream.CommandEnvironment;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One container of a pod: its state, and how it is started, restarted and stopped. Confined to the pod's worker, except for callbacks of
 * its process and its probes, which wake the worker.
 */
final class ContainerSlot {
    private final NodeContext node;
    private final PodName pod;
    private final Path folder;
    private final Runnable wake;
    private final RestartDelay restartDelay = new RestartDelay();
    private final AtomicReference<@Nullable Exit> exited = new AtomicReference<>();
    private Container spec;
    private ContainerState state = new Waiting("ContainerCreating", "");
    private @Nullable Terminated last;
    private volatile int restarts;
    private @Nullable RunningContainer running;
    private volatile @Nullable CommandEnvironment commandEnvironment;
    private @Nullable ContainerLog log;
    private @Nullable Prober prober;
    private volatile boolean started;
    private volatile boolean ready;
    private volatile @Nullable String unhealthy;
    private boolean stopping;
    /** Whether the next start is a restart. */
    private boolean again;
    private @Nullable Instant killAt;
    private @Nullable Instant startAt;
    private String complaint = "";

    ContainerSlot(NodeContext node, PodName pod, Container spec, Path folder, Runnable wake) {
        this.node = node;
        this.pod = pod;
        this.spec = spec;
        this.folder = folder;
        this.wake = wake;
    }

    /**
     * Restores the state from the status that an earlier run of the kubelet has reported; an instance that was running then has ended
     * since.
     */
    void adopt(ContainerStatus status, Instant now) {
        restarts = status.getRestartCount() == null ? 0 : status.getRestartCount();
        var told = status.getState();
        var before = status.getLastState();
        if (before != null && before.getTerminated() != null) {
            last = terminated(before.getTerminated(), restarts - 1);
        }
        if (told == null) {
            return;
        }
        if (told.getRunning() != null) {
            var since = Instant.parse(told.getRunning().getStartedAt());
            state = new Terminated(since, new Exit(Exit.KILLED, Exit.NODE_RESTART, "the node was restarted", now),
                    restarts);
        } else if (told.getTerminated() != null) {
            state = terminated(told.getTerminated(), restarts);
        }
    }

    private static Terminated terminated(ContainerStateTerminated told, int instance) {
        var finished = told.getFinishedAt() == null ? Instant.EPOCH : Instant.parse(told.getFinishedAt());
        var began = told.getStartedAt() == null ? finished : Instant.parse(told.getStartedAt());
        return new Terminated(began, new Exit(told.getExitCode(), told.getReason() == null ? "" : told.getReason(),
                told.getMessage() == null ? "" : told.getMessage(), finished), instance);
    }

    /** Whether the last instance ended because the node was stopped. */
    boolean endedByNode() {
        return state instanceof Terminated ended && ended.exit().byNode();
    }

    void update(Container latest) {
        this.spec = latest;
    }

    String name() {
        return spec.getName();
    }

    ContainerState state() {
        return state;
    }

    boolean isRunning() {
        return running != null;
    }

    /** The environment for exec in the running instance; null when none is running. Any thread. */
    @Nullable
    CommandEnvironment commandEnvironment() {
        return commandEnvironment;
    }

    int instance() {
        return restarts;
    }

    ContainerView view() {
        return new ContainerView(spec.getName(), spec.getImage(), state, last, restarts, started, ready && !stopping);
    }

    /** Records the exit of an instance; true if one has ended. */
    boolean collect(@Nullable String reason) {
        var exit = exited.getAndSet(null);
        if (exit == null || !(state instanceof Running since)) {
            return false;
        }
        // The container's own termination message is more useful than that of the runtime.
        var left = TerminationMessage.read(spec, root(), exit, log);
        var message = left.isEmpty() ? exit.message() : left;
        var cause = unhealthy != null && exit.code() == 0 ? "Unhealthy" : exit.reason();
        state = new Terminated(since.since(),
                new Exit(exit.code(), reason == null ? cause : reason, message, exit.finished()),
                restarts);
        closeInstance();
        startAt = exit.finished().plus(restartDelay.after(since.since(), exit.finished()));
        return true;
    }

    private void closeInstance() {
        running = null;
        commandEnvironment = null;
        started = false;
        ready = false;
        unhealthy = null;
        stopping = false;
        killAt = null;
        if (prober != null) {
            prober.close();
        }
        if (log != null) {
            node.logs().end(log);
        }
    }

    /** Stops an instance whose startup or liveness probe has failed. */
    void restartIfUnhealthy(Pod latest, Duration grace) {
        var reason = unhealthy;
        if (reason != null && running != null && !stopping) {
            node.events()
                    .normal(latest, field(), "Killing",
                            "Container " + name() + " failed " + (started ? "liveness" : "startup")
                                    + " probe, will be restarted");
            stop(Instant.now().plus(grace), grace);
        }
    }

    /** Sends the stop request, and kills the instance at the deadline. */
    void stop(Instant deadline, Duration grace) {
        var instance = running;
        if (instance == null) {
            return;
        }
        if (!stopping) {
            stopping = true;
            instance.terminate(grace);
        }
        killAt = killAt == null || deadline.isBefore(killAt) ? deadline : killAt;
    }

    /** Kills the instance when its deadline is over; returns the time of the next kill, or null. */
    @Nullable
    Instant killIfDue(Instant now) {
        var instance = running;
        if (instance == null || killAt == null) {
            return null;
        }
        if (now.isBefore(killAt)) {
            return killAt;
        }
        instance.kill();
        // Repeated only if the kill had no effect.
        killAt = now.plusSeconds(1);
        return killAt;
    }

    /** When the next instance may start; null: at once. */
    @Nullable
    Instant startAt() {
        return startAt;
    }

    /** Changes the state to CrashLoopBackOff until the back-off time is over. */
    void waitForBackOff(Pod latest) {
        if (state instanceof Terminated ended && startAt != null) {
            last = ended;
            again = true;
            var wait = Duration.between(ended.exit().finished(), startAt);
            state = new Waiting("CrashLoopBackOff",
                    "back-off " + wait.toSeconds() + "s restarting failed container=" + name()
                            + " pod=" + pod.name() + "_" + pod.namespace());
            node.events()
                    .warning(latest, field(), "BackOff",
                            "Back-off restarting failed container " + name() + " in pod " + pod.name());
        }
    }

    /** Starts the next instance, or reports in its state why it cannot be started. Returns when to retry, or null. */
    @Nullable
    Instant start(PodVolumes volumes, DownwardApi downward) {
        if (state instanceof Terminated ended) {
            last = ended;
            again = true;
        }
        startAt = null;
        var image = node.images().get(Image.repository(spec.getImage()));
        // An init container does not prepare a pod that cannot run.
        var unknown = downward.pod()
                .getSpec()
                .getContainers()
                .stream()
                .map(Container::getImage)
                .filter(name -> downward.pod().getSpec().getInitContainers().contains(spec)
                        && !node.images().containsKey(Image.repository(name)))
                .findFirst();
        if (image == null || unknown.isPresent()) {
            complain(downward.pod(), "ErrImageNeverPull", "image \"" + unknown.orElse(spec.getImage())
                    + "\" is not known here, and images are not pulled; known are "
                    + String.join(", ", node.images().keySet()));
            return null;
        }
        try {
            var root = root();
            if (spec.getRestartPolicy() != null) {
                throw new MissingDependency(
                        "init containers with a restartPolicy of their own (sidecars) are not supported here");
            }
            if (!image.starts(spec.getCommand())) {
                throw new MissingDependency(
                        "command cannot be given, unless it names the image's own program: the image decides how it is started here");
            }
            var hostname = downward.pod().getSpec().getHostname() == null
                    ? pod.name()
                    : downward.pod().getSpec().getHostname();
            var environment = EnvironmentVariables.resolve(spec, node.given(hostname), downward, node.sources());
            volumes.link(spec, root, environment);
            var arguments = spec.getArgs()
                    .stream()
                    .map(text -> EnvironmentVariables.expand(text, environment))
                    .map(text -> image instanceof Image.Program ? node.addresses().resolve(pod, text) : text)
                    .toList();
            var named = image.namedBy(arguments).orElse(null);
            var started = named == null ? image : named;
            begin(started, named == null ? arguments : List.of(), started.environment(environment), root, downward);
            node.events().normal(downward.pod(), field(), "Started", "Started container " + name());
            return null;
        } catch (MissingDependency | IOException e) {
            complain(downward.pod(), "CreateContainerConfigError", String.valueOf(e.getMessage()));
        } catch (SwarmException e) {
            complain(downward.pod(), "RunContainerError", String.valueOf(e.getMessage()));
        }
        return Instant.now().plusSeconds(1);
    }

    private void begin(Image image, List<String> arguments, Map<String, String> environment, Path root,
            DownwardApi downward) throws IOException {
        if (again) {
            int next = restarts + 1;
            restarts = next;
            again = false;
        }
        TerminationMessage.prepare(spec, root);
        var output = node.logs().begin(pod, name(), restarts);
        log = output;
        exited.set(null);
        unhealthy = null;
        stopping = false;
        killAt = null;
        var instance = node.runtime()
                .start(new ContainerRuntime.Start(pod + " " + name(), image, arguments, environment, root,
                        folder, JvmHeap.bytes(spec.getResources()), output), exit -> {
                            exited.set(exit);
                            wake.run();
                        });
        running = instance;
        commandEnvironment = new CommandEnvironment(environment, root, pod.namespace(), node.hosts().file());
        state = new Running(Instant.now());
        complaint = "";
        prober = Prober.start(spec, downward.podIp(), instance, new ProbeResults(downward.pod()));
    }

    private void complain(Pod latest, String reason, String message) {
        state = new Waiting(reason, message);
        if (!complaint.equals(message)) {
            complaint = message;
            node.events().warning(latest, field(), "Failed", "Error: " + message);
        }
    }

    /** Sets the reason why no container of the pod is started yet. */
    void waiting(String reason, String message) {
        if (state instanceof Waiting) {
            state = new Waiting(reason, message);
        }
    }

    private Path root() {
        return folder.resolve("root");
    }

    private String field() {
        return "spec.containers{" + name() + "}";
    }

    /** Stores the results of probes, records failures as Events, and wakes the pod's worker. Called on the prober's threads. */
    private final class ProbeResults implements Prober.Listener {
        private final Pod about;

        ProbeResults(Pod about) {
            this.about = about;
        }

        @Override
        public void started() {
            started = true;
            wake.run();
        }

        @Override
        public void ready(boolean serves, String reason) {
            ready = serves;
            if (!serves) {
                failed(reason);
            }
            wake.run();
        }

        @Override
        public void unhealthy(String reason) {
            unhealthy = reason;
            failed(reason);
            wake.run();
        }

        @Override
        public void failed(String reason) {
            node.events().warning(about, field(), "Unhealthy", reason);
        }
    }
}
