package io.claudeflow.swarm.jobs.extract.parts;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.FetchNotice;
import io.claudeflow.swarm.client.task.Pace;
import io.claudeflow.swarm.client.task.TaskView;
import io.claudeflow.swarm.jobs.extract.items.TableItems;
import io.claudeflow.swarm.kit.time.AwakeClock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Shows one progress for all parts of a table. A listener that shows progress gets every change, and others get a line for every 10 %. Any thread. */
final class PartProgress {
    private static final Duration STALLED = Duration.ofSeconds(10);

    private final Listener listener;
    private final int count;
    private final List<TableItems.Part> parts;
    private final Pace pace = new Pace();
    private final FetchNotice fetch = new FetchNotice();
    private boolean saidPace;
    private int loggedTenths;
    private String line = "";
    private String waiting = "";
    private long waitingSince;
    private boolean saidWaiting;

    /** @param parts empty if the sizes of the parts are not known, so that all parts have the same weight */
    PartProgress(Listener listener, int count, List<TableItems.Part> parts) {
        this.listener = listener;
        this.count = count;
        this.parts = parts;
    }

    /** Returns how many items of the task have not ended, or the largest integer if the task has not begun. */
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
        fetch.observe(serviceWait, listener);
        int total = parts.isEmpty() ? count : parts.stream().mapToInt(TableItems.Part::rows).sum();
        int percent = (int) (100 * done / total);
        line = percent + " %  "
                + (parts.isEmpty() ? "" : String.format(Locale.ROOT, "%,d of %,d items, ", Math.round(done), total))
                + "part " + (current == 0 ? Math.max(1, tasks.size()) : current) + " of " + count;
        if (!parts.isEmpty()) {
            pace.observe(Math.round(done), total, calls, serviceWait, AwakeClock.SYSTEM.nanos());
            line = pace.addTo(line);
        }
        if (!saidPace && !serviceWait.isEmpty() && !pace.left().isEmpty()) {
            saidPace = true;
            reason = "";
            listener.say(Phrases.printable(serviceWait) + ". The table has " + pace.left() + ".");
        }
        if (!reason.equals(waiting)) {
            waiting = reason;
            waitingSince = System.nanoTime();
            saidWaiting = false;
        }
        if (listener.showsProgress()) {
            listener.show(List.of(line));
        } else if (percent / 10 > loggedTenths && percent < 100) {
            loggedTenths = percent / 10;
            listener.say(line);
        }
    }

    /** Says once why the first unfinished part makes no progress, if that has lasted for a while. */
    synchronized void sayIfStalled() {
        if (!waiting.isEmpty() && !saidWaiting && System.nanoTime() - waitingSince > STALLED.toNanos()) {
            saidWaiting = true;
            listener.say(Phrases.printable(waiting));
        }
    }

    synchronized String line() {
        return line;
    }
}
