package io.claudeflow.swarm.cli.status;

import io.claudeflow.swarm.cli.task.history.TaskTable;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.cli.terminal.Paint;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.SwarmObjects;
import io.claudeflow.swarm.client.resource.ConditionSeverity;
import io.claudeflow.swarm.client.task.Interrupted;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.jobs.history.TaskRow;
import io.claudeflow.swarm.jobs.models.ModelList;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Data of the screen of {@code swarm status}, read once. */
public record Overview(List<KubeObject> clusters, List<KubeObject> agents, List<KubeObject> tasks,
        List<KubeObject> memories, Clock clock) {
    private static final String PROVIDERS_READY = "ProvidersReady";
    private static final int MAX_NOTES = 20;
    private static final int MAX_REASONS = 5;
    private static final int MAX_JOBS = 10;

    /** Reads the data; {@code namespace} null: all namespaces. */
    public static Overview read(KubeApi api, @Nullable String namespace, Clock clock) {
        return new Overview(SwarmObjects.list(api, namespace, "swarmclusters"),
                SwarmObjects.list(api, namespace, "swarmagents"),
                SwarmObjects.list(api, namespace, "swarmtasks"), memories(api, namespace), clock);
    }

    /** The role {@code view} does not include them. */
    private static List<KubeObject> memories(KubeApi api, @Nullable String namespace) {
        try {
            return SwarmObjects.list(api, namespace, "swarmmemories");
        } catch (SwarmException e) {
            if (e.code().equals(ErrorCode.FORBIDDEN)) {
                return List.of();
            }
            throw e;
        }
    }

    /**
     * Prints the screen, with the tasks of all submitters.
     *
     * @param selection returns the options with which a command reaches a namespace
     */
    public void print(Terminal terminal, List<TaskRow> history, UnaryOperator<String> selection) {
        if (clusters.isEmpty()) {
            terminal.line("no SwarmCluster yet; apply one: swarm apply -f examples/hivemind-cluster.yaml");
        } else {
            terminal.line("");
            Columns.printWithHeader(terminal, clusterRows());
            printSection(terminal, "MODELS", cluster -> new ModelList(cluster).summary());
            printSection(terminal, "FILES", Overview::folderUse);
        }
        if (!agents.isEmpty()) {
            terminal.line("");
            Columns.printWithHeader(terminal, agentRows());
        }
        if (!history.isEmpty()) {
            terminal.line("");
            terminal.line("TASKS   " + phases(terminal, history));
            waiting().forEach(reason -> terminal.line("  " + reason));
            printJobs(terminal, history, selection);
        }
        var notes = new ArrayList<>(notes());
        var resources = tasks.stream().map(KubeObject::ledgerUid).collect(Collectors.toSet());
        history.reversed()
                .stream()
                .filter(task -> task.phase().equals("Failed") && !resources.contains(task.uid()))
                .filter(task -> !failedWithAnEarlierKey(task, ""))
                .limit(MAX_NOTES + 1L)
                .forEach(task -> notes.add(new Note(task.from() + " task " + task.name().replaceAll("\\p{Cc}", " "),
                        task.message().replaceAll("\\p{Cc}", " "))));
        if (!notes.isEmpty()) {
            terminal.line("");
            terminal.line("NOT FINE");
            notes.stream().limit(MAX_NOTES).forEach(note -> terminal.line("  " + note.text(terminal.colour())));
            if (notes.size() > MAX_NOTES) {
                terminal.line("  … and " + (notes.size() - MAX_NOTES) + " more");
            }
        }
        var later = later();
        if (!later.isEmpty()) {
            terminal.line("");
            terminal.line(Paint.FAINT.on("LATER   " + String.join(", ", later) + ": not in this release",
                    terminal.colour()));
        }
    }

    /** Shows the latest jobs. Those that have not ended count as the latest, because they may need their owner. */
    private void printJobs(Terminal terminal, List<TaskRow> history, UnaryOperator<String> selection) {
        var jobs = history.stream()
                .filter(task -> task.job() != null)
                .sorted(Comparator.comparing(task -> task.ended() == null))
                .toList();
        if (!jobs.isEmpty()) {
            terminal.line("");
            terminal.line("JOBS" + (jobs.size() > MAX_JOBS
                    ? "    " + MAX_JOBS + " of " + Phrases.grouped(jobs.size()) + "; swarm task list shows all"
                    : ""));
            new TaskTable(terminal, selection, clock.instant(), false)
                    .print(jobs.subList(Math.max(0, jobs.size() - MAX_JOBS), jobs.size()));
        }
    }

    /** A folder that is full is among the problems. */
    private static String folderUse(KubeObject cluster) {
        return cluster.condition("FolderSpaceAvailable")
                .filter(condition -> condition.status().equals("True"))
                .map(KubeObject.Condition::message)
                .orElse("");
    }

    /** @param text empty for a cluster that has nothing to say */
    private void printSection(Terminal terminal, String title, Function<KubeObject, String> text) {
        var lines = clusters.stream()
                .filter(cluster -> !text.apply(cluster).isEmpty())
                .map(cluster -> "%-8s".formatted(title) + (clusters.size() == 1 ? "" : cluster.name() + ": ")
                        + text.apply(cluster))
                .toList();
        if (!lines.isEmpty()) {
            terminal.line("");
            lines.forEach(terminal::line);
        }
    }

    private List<List<String>> clusterRows() {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("CLUSTER", "TOPOLOGY", "PHASE", "READY", "AGENTS", "LEADER", "AGE"));
        for (var cluster : clusters) {
            rows.add(List.of(cluster.qualifiedName(), cluster.text("spec.topology"),
                    cluster.text("status.phase", "Pending"),
                    cluster.condition("Ready").map(KubeObject.Condition::status).orElse("Unknown"),
                    cluster.number("status.agents.connected", 0) + "/" + cluster.text("spec.replicas", "?"),
                    cluster.text("status.mesh.leader", "-"),
                    cluster.instant("metadata.creationTimestamp")
                            .map(created -> Age.of(Duration.between(created, clock.instant())))
                            .orElse("")));
        }
        return rows;
    }

    private List<List<String>> agentRows() {
        Map<String, Map<String, Integer>> counts = new TreeMap<>();
        Map<String, Integer> running = new TreeMap<>();
        for (var agent : agents) {
            var type = agent.text("spec.type", "-");
            counts.computeIfAbsent(type, _ -> new TreeMap<>())
                    .merge(agent.text("status.phase", "Pending"), 1,
                            Integer::sum);
            running.merge(type, agent.number("status.running", 0), Integer::sum);
        }
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("AGENTS", "TOTAL", "RUNNING TASKS", "STATE"));
        counts.forEach((type, phases) -> rows.add(List.of(type,
                Integer.toString(phases.values().stream().mapToInt(Integer::intValue).sum()),
                Integer.toString(running.getOrDefault(type, 0)), phases.entrySet()
                        .stream()
                        .map(phase -> phase.getValue() + " " + phase.getKey())
                        .collect(Collectors.joining(", ")))));
        return rows;
    }

    private static String phases(Terminal terminal, List<TaskRow> history) {
        var counts = history.stream()
                .map(TaskRow::phase)
                .collect(Collectors.groupingBy(Function.identity(), LinkedHashMap::new, Collectors.counting()));
        return counts.entrySet()
                .stream()
                .map(count -> count.getValue() + " "
                        + Paint.ofWord(count.getKey()).on(count.getKey(), terminal.colour()))
                .collect(Collectors.joining(", "));
    }

    /** Why accepted tasks are pending, the most frequent reason first. Tasks that differ only in their place in line count as one. */
    List<String> waiting() {
        return tasks.stream()
                .filter(task -> task.text("status.phase").equals("Pending") && task.holds("Accepted")
                        && task.text("spec.schedule.cron").isEmpty() && !Templates.hasRepositories(task))
                .map(task -> TaskStatus.codes(task.json().path("status")).contains(TaskCodes.AGENTS_BUSY)
                        ? task.text("status.message").split(", ", 2)[0]
                        : task.text("status.message"))
                .filter(reason -> !reason.isEmpty())
                .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MAX_REASONS)
                .map(reason -> reason.getValue() + " Pending: " + reason.getKey())
                .toList();
    }

    /** Problems to show. */
    List<Note> notes() {
        var notes = new ArrayList<Note>();
        add(notes, "swarmcluster", clusters);
        add(notes, "swarmagent", agents);
        add(notes, "swarmtask", tasks.stream()
                .filter(task -> !isSettled(task))
                .filter(task -> !failedWithAnEarlierKey(TaskRow.ofResource(task, ""), task.text("status.clusterUid")))
                .toList());
        add(notes, "swarmmemory", memories);
        return notes;
    }

    /** The end or the interruption of a job is in the list of jobs. A task that has completed or was cancelled needs nobody. */
    private static boolean isSettled(KubeObject task) {
        var phase = task.text("status.phase");
        return phase.equals("Completed") || phase.equals("Cancelled") && task.json().at("/spec/cancel").asBoolean()
                || Jobs.kind(task).isPresent() && (TaskEnd.of(task).isPresent() || Interrupted.is(task));
    }

    /**
     * The gateway checks each new key, so providers that have become ready since the task ended have accepted one.
     *
     * @param clusterUid empty if the task's swarm is not known; then this has to hold for all swarms with a model
     */
    private boolean failedWithAnEarlierKey(TaskRow task, String clusterUid) {
        if (!task.phase().equals("Failed") || !task.codes().contains(TaskCodes.KEY_REFUSED)) {
            return false;
        }
        var swarms = clusters.stream()
                .filter(cluster -> clusterUid.isEmpty()
                        ? cluster.condition(PROVIDERS_READY).isPresent()
                        : cluster.uid().equals(clusterUid))
                .toList();
        return !swarms.isEmpty() && swarms.stream()
                .allMatch(swarm -> swarm.holds(PROVIDERS_READY)
                        && swarm.changed(PROVIDERS_READY).filter(task.time()::isBefore).isPresent());
    }

    private static void add(List<Note> notes, String kind, List<KubeObject> objects) {
        for (var object : objects) {
            var alike = ConditionSeverity.notFine(object)
                    .stream()
                    .filter(condition -> !ConditionSeverity.notAvailable(condition))
                    .collect(Collectors.groupingBy(condition -> List.of(condition.reason(), condition.message()),
                            LinkedHashMap::new, Collectors.toList()));
            alike.values()
                    .forEach(conditions -> notes.add(new Note(object.namespace() + " " + kind + "/" + object.name(),
                            ConditionSeverity.sentence(conditions))));
        }
    }

    /** Sections of specs that this release does not implement; listed separately, because they are not faults. */
    List<String> later() {
        return Stream.concat(clusters.stream(), agents.stream())
                .flatMap(object -> object.conditions().stream())
                .filter(ConditionSeverity::notAvailable)
                .map(condition -> condition.type().replaceFirst("Ready$", "").toLowerCase(Locale.ROOT))
                .distinct()
                .sorted()
                .toList();
    }

    /** A problem of one object. */
    record Note(String object, String sentence) {
        String text(boolean colour) {
            return object + "  " + Paint.BAD.on(sentence, colour);
        }
    }
}
