package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.task.Interrupted;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.history.History;
import io.claudeflow.swarm.jobs.history.TaskRow;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the schedules and the unfinished tasks of all namespaces. */
record OpenWork(KubeApi api) {
    private static final Set<String> AT_REST = Set.of("Completed", "Failed", "Cancelled", "Refused");
    private static final Duration POLL = Duration.ofMillis(250);
    private static final int NAMES_SHOWN = 5;
    private static final String NOTE = "unfinished-tasks";
    private static final Logger LOG = LoggerFactory.getLogger(OpenWork.class);

    /** Throws OpenWork if there is unfinished work other than the user's jobs, and otherwise suspends these jobs. It needs no running pod. */
    void refuse(DataDirectory data) {
        var tasks = list("swarmtasks");
        var jobs = StoredJobs.among(api, tasks);
        var names = tasks.stream()
                .map(task -> TaskRow.ofResource(task, ""))
                .filter(task -> open(task) && !jobs.has(task))
                .map(TaskRow::name)
                .toList();
        // A swarm that was killed has left its record and no note, so only the status of its agents tells of such tasks.
        if (names.isEmpty() && (Files.exists(data.path().resolve(NOTE)) || Files.exists(data.runRecord())
                && !jobs.anyUnfinished()
                && list("swarmagents").stream().anyMatch(agent -> agent.number("status.running", 0) > 0))) {
            names = List.of("tasks that came over HTTP, gRPC or the bus");
        }
        if (!names.isEmpty()) {
            throw new SwarmException(ExitCode.HAS_OPEN_WORK,
                    "the stored swarm has schedules or unfinished tasks, which may call a paid model ("
                            + String.join(", ", names.stream().limit(NAMES_SHOWN).toList())
                            + (names.size() > NAMES_SHOWN ? ", …)" : ")"));
        }
        jobs.interrupt();
    }

    /** Suspends the user's unfinished jobs, as their commands do at a signal. */
    void interruptJobs() {
        StoredJobs.among(api, list("swarmtasks")).interrupt();
    }

    /** Blocks until no interrupted job has a call under way, whose answer a stop would lose. The caller limits the time. */
    void awaitInterruptedJobs() {
        try {
            while (hasRunningInterruptedJob()) {
                Thread.sleep(POLL);
            }
        } catch (SwarmException e) {
            LOG.atInfo().setCause(e).log("cannot wait for the calls of interrupted jobs");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A suspended task is Running until its last step has stopped. Only the ledger knows its judges. */
    private boolean hasRunningInterruptedJob() throws InterruptedException {
        var tasks = list("swarmtasks").stream().filter(Interrupted::is).toList();
        var jobs = StoredJobs.among(api, tasks);
        var history = new History(tasks, false);
        return !tasks.isEmpty() && askLeaders(history)
                && history.rows().stream().anyMatch(task -> task.phase().equals("Running") && jobs.has(task));
    }

    /** Whether there is unfinished work other than interrupted jobs, or a task has ended within that time. A leader that cannot be asked may have work. */
    boolean within(Duration time) throws InterruptedException {
        var since = Instant.now().minus(time);
        var tasks = list("swarmtasks");
        var jobs = StoredJobs.among(api, tasks);
        var history = new History(tasks, false);
        return !askLeaders(history)
                || history.rows()
                        .stream()
                        .anyMatch(task -> open(task) && !jobs.hasInterrupted(task) || task.time().isAfter(since));
    }

    /** Leaves an empty file for {@link #refuse} if a ledger has unfinished tasks of clients, because no ledger can be read before the pods start. */
    void note(DataDirectory data) {
        try {
            var history = new History(List.of(), false);
            boolean complete = askLeaders(history);
            var jobs = StoredJobs.among(api, list("swarmtasks"));
            if (history.rows().stream().anyMatch(task -> open(task) && !jobs.has(task))) {
                Files.write(data.path().resolve(NOTE), new byte[0]);
            } else if (complete) {
                Files.deleteIfExists(data.path().resolve(NOTE));
            }
        } catch (IOException | SwarmException e) {
            LOG.atInfo().setCause(e).log("cannot note the unfinished tasks");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Adds the ledgers' tasks to the history, and returns whether all leaders have answered. */
    private boolean askLeaders(History history) throws InterruptedException {
        var led = clusters().stream().filter(cluster -> !cluster.text("status.mesh.leader").isEmpty()).toList();
        return history.ask(led, cluster -> Services.hivemind(api, cluster), null).isEmpty();
    }

    List<KubeObject> clusters() {
        return list("swarmclusters");
    }

    private static boolean open(TaskRow task) {
        return !AT_REST.contains(task.phase());
    }

    /** Before the first installation, the kinds do not exist. */
    private List<KubeObject> list(String plural) {
        return api.find("apis/swarm.claudeflow.io/v1alpha1/" + plural)
                .stream()
                .flatMap(list -> KubeObject.itemsOf(list.json()).stream())
                .toList();
    }
}
