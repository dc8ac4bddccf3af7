package io.claudeflow.swarm.jobs.patch;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.task.LedgerTask;
import io.claudeflow.swarm.mesh.llm.Costs;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reports how a wide failure is divided, and what its parts do. The plan and the end of each part are said once, and stay. One thread at a time
 * uses it.
 */
final class DivisionProgress {
    private final Listener listener;
    private final Set<String> said = new HashSet<>();

    DivisionProgress(Listener listener) {
        this.listener = listener;
    }

    /**
     * Says what is new in that state, and returns the lines that a terminal shows while parts work.
     *
     * @param last whether the task has ended
     */
    List<String> report(LedgerTask.State state, boolean last) {
        var coordinator = state.task().at("/division/coordinator").asText();
        var parts = Part.all(state);
        if (coordinator.isEmpty()) {
            return List.of();
        }
        if (parts.isEmpty()) {
            if (!Candidate.ENDED.contains(coordinator)) {
                return List.of("A coordinator divides the work …");
            }
            if (!coordinator.equals("Cancelled")) {
                sayOnce(coordinator.equals("Completed")
                        ? "The coordinator has kept the work in one part."
                        : "The work is not divided, because the coordinator has failed.");
            }
            return List.of();
        }
        sayOnce("The work is divided into " + parts.size() + " parts, which run side by side.");
        grownBudget(state.task().at("/division/budget"), parts.size()).ifPresent(this::sayOnce);
        if (!listener.showsProgress()) {
            parts.stream().map(Part::shareLine).forEach(this::sayOnce);
        }
        for (var part : parts) {
            // The line of a part changes again if the merge leaves the part out. Then only the reason is said.
            if ((last || part.hasEnded()) && said.add(part.name())) {
                listener.say(listener.showsProgress() ? part.line() : part.stateLine());
            }
            part.lines().stream().skip(1).forEach(this::sayOnce);
        }
        return shown(parts.stream().filter(part -> !part.hasEnded()).map(Part::line).toList());
    }

    /** Empty if the budget is still what the task has begun with. */
    private static Optional<String> grownBudget(JsonNode budget, int parts) {
        if (!budget.path("grown").asBoolean()) {
            return Optional.empty();
        }
        var limit = budget.has("cost")
                ? Costs.amount(budget.path("cost").decimalValue(), budget.path("currency").textValue())
                : Phrases.grouped(budget.path("tokens").asLong()) + " tokens";
        return Optional.of("budget: " + limit + " with " + parts + " parts; "
                + (budget.has("cost") ? "--max-cost" : "--tokens") + " sets a limit that does not grow");
    }

    /** Leaves out the lines for which the screen has no room. */
    private List<String> shown(List<String> lines) {
        int room = listener.maxProgressLines();
        return lines.size() <= room
                ? lines
                : Stream.concat(lines.stream().limit(room - 1),
                        Stream.of("… and " + Phrases.counted(lines.size() - room + 1, "more part"))).toList();
    }

    private void sayOnce(String line) {
        if (said.add(line)) {
            listener.say(line);
        }
    }
}
