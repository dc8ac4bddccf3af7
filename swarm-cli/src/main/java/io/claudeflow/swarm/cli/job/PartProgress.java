package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Pace;
import io.claudeflow.swarm.client.task.TaskView;
import io.claudeflow.swarm.kit.time.AwakeClock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Shows one progress for all parts of a table. A terminal gets a line that is redrawn, and a log each tenth. Any thread. */
final class PartProgress {
    private static final Duration STALLED = Duration.ofSeconds(10);

    private final Terminal terminal;
    private final int count;
    private final List<TableItems.Part> parts;
    private final Pace pace = new Pace();
    private boolean saidPace;
    private int loggedTenths;
    private String line = "";
    private String waiting = "";
    private long waitingSince;
    private boolean saidWaiting;

    /** @param parts empty: their sizes are not known, and all count alike */
    PartProgress(Terminal terminal, int count, List<TableItems.Part> parts) {
        this.terminal = terminal;
        this.count = count;
        this.parts = parts;
    }

    /** How many items of the task have not ended, which is the largest number until it has begun. */
    static int openItems(KubeObject task) {
        return TaskView.ofResource(task)
                .itemCount()
                .map(items -> items.all() - items.ended())
                .orElse(Integer.MAX_VALUE);
    }

    synchronized void show(Map<Integer, KubeObject> tasks) {
        double done = 0;
        int current = 0;
        var reason = "";
        long calls = 0;
        var serviceWait = "";
        for (var task : tasks.entrySet()) {
            var view = TaskView.ofResource(task.getValue());
            var status = view.status();
            int weight = parts.isEmpty() || task.getKey() > count ? 1 : parts.get(task.getKey() - 1).rows();
            done += weight * (status.hasEnded()
                    ? 1
                    : view.itemCount().map(items -> (double) items.ended() / Math.max(1, items.all())).orElse(0.0));
            calls += status.calls();
            if (status.waitsForService() && serviceWait.isEmpty()) {
                serviceWait = view.label() + ": " + status.message();
            }
            if (!status.hasEnded() && current == 0) {
                current = task.getKey();
                boolean works = status.phase().equals("Running") && !status.execution().agents().isEmpty()
                        && (!status.waitsForService() || saidPace);
                reason = works
                        ? ""
                        : "swarmtask/" + task.getValue().name() + ": "
                                + (status.phase().isEmpty() ? "Pending" : status.phase())
                                + (status.message().isEmpty() ? "" : ": " + status.message());
            }
        }
        int total = parts.isEmpty() ? count : parts.stream().mapToInt(TableItems.Part::rows).sum();
        int percent = (int) (100 * done / total);
        line = percent + " %  "
                + (parts.isEmpty() ? "" : String.format(Locale.ROOT, "%,d of %,d items, ", Math.round(done), total))
                + "part " + (current == 0 ? Math.max(1, tasks.size()) : current) + " of " + count;
        if (!parts.isEmpty()) {
            pace.observe(Math.round(done), total, calls, !serviceWait.isEmpty(), AwakeClock.SYSTEM.nanos());
            line = pace.addTo(line);
        }
        if (!saidPace && !serviceWait.isEmpty() && !pace.left().isEmpty()) {
            saidPace = true;
            reason = "";
            terminal.say(Phrases.printable(serviceWait) + ". The table has " + pace.left() + ".");
        }
        if (!reason.equals(waiting)) {
            waiting = reason;
            waitingSince = System.nanoTime();
            saidWaiting = false;
        }
        if (terminal.interactive()) {
            terminal.show(List.of(line));
        } else if (percent / 10 > loggedTenths && percent < 100) {
            loggedTenths = percent / 10;
            terminal.say(line);
        }
    }

    /** Says once why the first open part does not work, if that has lasted. */
    synchronized void sayIfStalled() {
        if (!waiting.isEmpty() && !saidWaiting && System.nanoTime() - waitingSince > STALLED.toNanos()) {
            saidWaiting = true;
            terminal.say(Phrases.printable(waiting));
        }
    }

    synchronized String line() {
        return line;
    }
}
