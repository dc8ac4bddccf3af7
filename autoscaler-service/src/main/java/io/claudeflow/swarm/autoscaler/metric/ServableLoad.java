package io.claudeflow.swarm.autoscaler.metric;

import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Separates the steps that more agents could take from those that wait for a type that the swarm does not create. */
public record ServableLoad(Set<String> agentTypes) {
    /** The number of types that an explanation names. */
    private static final int NAMED = 3;

    /** The sample as it would be without the steps that wait for another type. */
    public LoadSample of(LoadSample sample) {
        int stranded = stranded(sample).mapToInt(queue -> queue.getValue().steps()).sum();
        if (stranded == 0) {
            return sample;
        }
        var queues = new HashMap<>(sample.queues());
        queues.keySet().retainAll(agentTypes);
        return new LoadSample(sample.arrived(), Math.max(0, sample.mean() - stranded), sample.queued() - stranded,
                sample.running(),
                Math.max(0, sample.pendingTasks() - stranded), sample.ended(), sample.failed(),
                sample.open()
                        .stream()
                        .filter(step -> step.awaits() == null || agentTypes.contains(step.awaits()))
                        .toList(),
                sample.ends(),
                sample.agentTypes(), queues, false);
    }

    /** A sentence for each of the first types that steps wait for in vain. */
    public List<String> explain(LoadSample sample) {
        return stranded(sample).sorted(Map.Entry.comparingByKey()).limit(NAMED).map(entry -> {
            var queue = entry.getValue();
            return (queue.steps() == 1 ? "1 step waits" : queue.steps() + " steps wait") + " for the agentType "
                    + entry.getKey()
                    + ", which the swarm does not create (tasks: " + String.join(", ", queue.tasks())
                    + (queue.steps() > queue.tasks().size() ? ", ...)" : ")");
        }).toList();
    }

    private Stream<Map.Entry<String, LoadSample.Queue>> stranded(LoadSample sample) {
        return sample.queues().entrySet().stream().filter(queue -> !agentTypes.contains(queue.getKey()));
    }
}
