package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.process.ProcessRecord;
import io.claudeflow.swarm.local.files.Folders;
import io.claudeflow.swarm.local.kubelet.PodReport.PodView;
import io.claudeflow.swarm.local.kubelet.stream.CommandEnvironment;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles one pod with its spec, on its own virtual thread. Level-triggered: the sources of events (the watch, processes, probes,
 * changed volumes) store their news and wake the worker. It then checks the whole pod, acts, writes the status if it has changed, and
 * sleeps until the next event or due time.
 */
final class PodWorker {
    private static final Logger LOG = LoggerFactory.getLogger(PodWorker.class);
    private static final long CLOCK_CHECK_MILLIS = 1_000;
    private static final Duration RETRY = Duration.ofSeconds(1);
    /** This long after a kill, a container is considered gone in any case. */
    private static final Duration ABANDON = Duration.ofSeconds(10);

    private final NodeContext node;
    private final PodName name;
    private final Path folder;
    private final PodVolumes volumes;
    private final PodStatusWriter writer;
    private final PodContainers containers;
    private final Semaphore wake = new Semaphore(0);
    private final Thread thread;
    private final Instant startTime;
    private volatile Pod pod;
    private volatile boolean removed;
    private volatile boolean refresh = true;
    private volatile @Nullable Instant shutdown;
    private volatile boolean finished;
    private boolean mounted;
    private String complaint = "";
    private @Nullable String releasedAddress;
    private @Nullable Instant deadline;
    private @Nullable String failure;
    private @Nullable String failureMessage;

    PodWorker(NodeContext node, Pod pod) {
        this.node = node;
        this.pod = pod;
        this.name = PodName.of(pod);
        this.folder = node.pods().resolve(name.folder());
        this.volumes = new PodVolumes(folder.resolve("volumes"), node.sources(), node.sources(),
                wanted -> node.tokens().request(this.pod, wanted));
        this.writer = new PodStatusWriter(node.client(), name, pod.getStatus());
        var began = pod.getStatus().getStartTime();
        this.startTime = began == null ? Instant.now() : Instant.parse(began);
        this.containers = new PodContainers(node, pod, folder.resolve("containers"), volumes, this::wake);
        this.thread = Thread.ofVirtual().name("pod " + name).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    PodName name() {
        return name;
    }

    Pod pod() {
        return pod;
    }

    /** The pod has changed in the API. */
    void update(Pod latest) {
        if (!Objects.equals(latest.getMetadata().getLabels(), pod.getMetadata().getLabels())
                || !Objects.equals(latest.getMetadata().getAnnotations(), pod.getMetadata().getAnnotations())) {
            refresh = true;
        }
        pod = latest;
        wake();
    }

    /** The pod was removed from the API. */
    void removed() {
        removed = true;
        wake();
    }

    /** A ConfigMap, Secret or claim that the pod uses has changed. */
    void sourceChanged() {
        refresh = true;
        wake();
    }

    /** The kubelet is stopping; the pod's containers have to end by that time. */
    void shutDown(Instant by) {
        shutdown = by;
        wake();
    }

    /** Waits until the worker has ended; false when it has not ended in time. */
    boolean join(Duration time) throws InterruptedException {
        return thread.join(time);
    }

    /** The instance whose log is requested, or -1 when there is none. Any thread. */
    int instance(String container, boolean previous) {
        return containers.instance(container, previous);
    }

    /** The environment for exec in that container; null when it is not running. Any thread. */
    @Nullable
    CommandEnvironment commandEnvironment(String container) {
        return containers.all()
                .stream()
                .filter(slot -> slot.name().equals(container))
                .findFirst()
                .map(ContainerSlot::commandEnvironment)
                .orElse(null);
    }

    /** The pod's address, or empty while it has none. Any thread. */
    String address() {
        return Objects.requireNonNullElse(node.addresses().known(name.uid()), "");
    }

    private void wake() {
        wake.release();
    }

    private void run() {
        while (!finished) {
            Instant due;
            try {
                due = step();
            } catch (RuntimeException e) {
                LOG.atWarn().addKeyValue("pod", name).setCause(e).log("pod cannot be brought on, trying again");
                due = Instant.now().plus(RETRY);
            }
            try {
                await(due);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void await(@Nullable Instant due) throws InterruptedException {
        if (finished) {
            return;
        }
        if (due == null) {
            wake.acquire();
        } else {
            // A timed wait stands still while the machine sleeps, but the pod's tokens expire meanwhile.
            boolean woken;
            do {
                long left = Math.max(1, Duration.between(Instant.now(), due).toMillis());
                woken = wake.tryAcquire(Math.min(left, AlignedTimers.next(CLOCK_CHECK_MILLIS)), TimeUnit.MILLISECONDS);
            } while (!woken && Instant.now().isBefore(due));
        }
        wake.drainPermits();
    }

    /** One reconciliation; returns when to run again without an event, or null. */
    private @Nullable Instant step() {
        var now = Instant.now();
        var latest = pod;
        var by = shutdown;
        boolean deleting = latest.getMetadata().getDeletionTimestamp() != null;
        containers.all().forEach(slot -> slot.collect(by != null && !deleting && !removed ? Exit.NODE_SHUTDOWN : null));
        if (removed) {
            return end(now, now, latest, this::forget);
        }
        if (deleting) {
            return end(now, graceEnds(now, latest), latest, () -> {
                report(latest, true);
                delete();
                forget();
            });
        }
        if (by != null) {
            return end(now, by, latest, () -> {
                report(latest, false);
                finished = true;
            });
        }
        var due = advance(now, latest);
        var retry = report(latest, false) ? null : now.plus(RETRY);
        return earliest(due, retry);
    }

    /** Stops all containers by that time, and then runs the given action. */
    private @Nullable Instant end(Instant now, Instant by, Pod latest, Runnable rest) {
        var running = containers.all().stream().filter(ContainerSlot::isRunning).toList();
        boolean abandoned = deadline != null && now.isAfter(deadline.plus(ABANDON));
        if (running.isEmpty() || abandoned) {
            rest.run();
            return null;
        }
        if (deadline == null) {
            running.forEach(slot -> node.events()
                    .normal(latest, "spec.containers{" + slot.name() + "}", "Killing",
                            "Stopping container " + slot.name()));
        }
        deadline = by;
        var grace = Duration.between(now, by);
        Instant due = by;
        for (var slot : running) {
            slot.stop(by, grace.isNegative() ? Duration.ZERO : grace);
            due = Objects.requireNonNull(earliest(due.isAfter(now) ? due : now.plus(RETRY), slot.killIfDue(now)));
        }
        return due;
    }

    private Instant graceEnds(Instant now, Pod latest) {
        var grace = latest.getMetadata().getDeletionGracePeriodSeconds();
        var ends = now.plusSeconds(grace == null ? 0 : grace);
        // The grace period starts when the deletion is first seen; a later request can only shorten it.
        return deadline == null || ends.isBefore(deadline) ? ends : deadline;
    }

    private @Nullable Instant advance(Instant now, Pod latest) {
        if (over()) {
            return null;
        }
        String address;
        try {
            address = node.addresses().of(name, latest.getStatus().getPodIP());
        } catch (SwarmException exhausted) {
            if (complaint.isEmpty()) {
                complaint = String.valueOf(exhausted.getMessage());
                node.events().warning(latest, "FailedCreatePodSandBox", complaint);
            }
            return now.plus(RETRY);
        }
        var downward = new DownwardApi(latest, address, node.hostIp(), node.resources());
        var due = mount(now, downward);
        if (!mounted) {
            return due;
        }
        return earliest(due, containers.advance(now, latest, downward));
    }

    /** Whether the pod has ended, so that no container is started any more. */
    private boolean over() {
        var phase = pod.getStatus().getPhase();
        if (releasedAddress != null || "Succeeded".equals(phase) || "Failed".equals(phase)) {
            return true;
        }
        boolean never = "Never".equals(pod.getSpec().getRestartPolicy());
        if (never && containers.endedByNode()) {
            failure = Exit.NODE_RESTART;
            failureMessage = "The node was restarted, and the pod's restart policy is Never.";
        }
        return failure != null;
    }

    private @Nullable Instant mount(Instant now, DownwardApi downward) {
        var renewal = volumes.renewAt().orElse(null);
        if (!refresh && (renewal == null || now.isBefore(renewal))) {
            return renewal;
        }
        refresh = false;
        try {
            volumes.mount(downward);
            if (!mounted) {
                mounted = true;
                node.hosts().publish();
            }
            return volumes.renewAt().orElse(null);
        } catch (MissingDependency | IOException | KubernetesClientException e) {
            refresh = true;
            complain(downward.pod(), String.valueOf(e.getMessage()));
            return now.plus(RETRY);
        }
    }

    private void complain(Pod latest, String message) {
        if (!mounted) {
            containers.waiting("ContainerCreating", message);
        }
        if (!message.equals(complaint)) {
            complaint = message;
            node.events().warning(latest, "FailedMount", "MountVolume.SetUp failed: " + message);
        }
    }

    /** Writes the status if it has changed; false when it could not be written. */
    private boolean report(Pod latest, boolean ending) {
        var address = Objects.requireNonNullElseGet(releasedAddress, this::address);
        if (address.isEmpty() && containers.allWait() && !ending
                && failure == null) {
            return true;
        }
        PodStatus status = PodReport.status(new PodView(latest, writer.last(),
                containers.initViews(),
                containers.views(), address, node.hostIp(), startTime, failure,
                failureMessage, ending), Instant.now());
        boolean written = writer.write(status);
        if (written && Set.of("Succeeded", "Failed").contains(status.getPhase())) {
            // The pods of Jobs stay long after their end.
            releasedAddress = address;
            node.addresses().release(name.uid());
        }
        return written;
    }

    private void delete() {
        try {
            node.client()
                    .raw("/api/v1/namespaces/" + name.namespace() + "/pods/" + name.name(), "DELETE",
                            Map.of("apiVersion", "v1", "kind", "DeleteOptions", "gracePeriodSeconds", 0,
                                    "preconditions",
                                    Map.of("uid", name.uid())));
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404 && e.getCode() != 409) {
                throw e;
            }
        }
    }

    private void forget() {
        node.logs().forget(name);
        node.addresses().release(name.uid());
        ProcessRecord.killCarriers(Environment.MOUNT_ROOT + "=" + folder + "/");
        try {
            Folders.delete(folder);
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("pod", name).setCause(e).log("folder of the pod not deleted");
        }
        node.hosts().changed();
        finished = true;
    }

    static @Nullable Instant earliest(@Nullable Instant left, @Nullable Instant right) {
        if (left == null) {
            return right;
        }
        return right == null || left.isBefore(right) ? left : right;
    }
}
