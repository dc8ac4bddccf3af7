package io.claudeflow.swarm.jobs.extract.parts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.TaskView;
import io.claudeflow.swarm.jobs.table.results.RowsToCheck;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sums up the ended tasks of a table as if they were one task. Pure. */
public final class PartSummary {
    private static final Set<String> COUNTS = Set.of("calls", "inputTokens", "cachedTokens", "outputTokens", "reused",
            "ran");

    private PartSummary() {}

    /**
     * Why parts of a table have not run.
     *
     * @param reason the code in the report
     * @param message begins in lower case
     */
    public record Stop(String reason, String message) {
        static final String CANCELLED = "Cancelled";
    }

    /**
     * Returns the first task, with the status of the whole table.
     *
     * @param unfinished the rows whose items have not completed
     */
    public static KubeObject whole(List<KubeObject> tasks, @Nullable Stop stop, long unfinished, long rows) {
        var whole = tasks.getFirst().json().<ObjectNode>deepCopy();
        var status = JsonNodeFactory.instance.objectNode().put("ledgerUid", tasks.getFirst().ledgerUid());
        whole.set("status", status);
        for (var field : List.of("usage", "reuse")) {
            var values = tasks.stream().flatMap(task -> task.json().path("status").optional(field).stream()).toList();
            if (!values.isEmpty()) {
                status.set(field, sum(values));
            }
        }
        if (unfinished == 0) {
            status.put("phase", "Completed");
            return new KubeObject(whole);
        }
        var failure = tasks.stream()
                .map(TaskStatus::ofResource)
                .filter(one -> one.phase().equals("Failed"))
                .findFirst();
        status.put("phase", stop != null && stop.reason.equals(Stop.CANCELLED) ? "Cancelled" : "Failed")
                .put("message", String.format(Locale.ROOT, "%,d of %,d items have no answer", unfinished, rows)
                        + (stop != null
                                ? ", because " + stop.message
                                : failure.map(first -> "; in the first such part, " + first.message()).orElse("")))
                .putArray("conditions")
                .addObject()
                .put("type", "Failed")
                .put("status", "True")
                .put("reason", stop != null ? stop.reason : failure.map(TaskStatus::reason).orElse(""));
        return new KubeObject(whole);
    }

    /** Adds usages, or counts of reused items. As in one task, the cost is missing unless all have one in the same currency. */
    public static ObjectNode sum(List<JsonNode> all) {
        var sum = JsonNodeFactory.instance.objectNode();
        all.getFirst().optional("model").ifPresent(model -> sum.set("model", model));
        all.forEach(one -> one.forEachEntry((field, value) -> {
            if (COUNTS.contains(field)) {
                sum.put(field, sum.path(field).asLong() + value.asLong());
            }
        }));
        var paid = all.stream().filter(one -> one.has("cost") || one.path("calls").asLong() > 0).toList();
        if (!paid.isEmpty() && paid.stream().allMatch(one -> one.path("cost").isNumber())
                && paid.stream().map(one -> one.at("/costBasis/currency")).distinct().count() == 1) {
            sum.put("cost",
                    paid.stream().map(one -> one.path("cost").decimalValue()).reduce(BigDecimal.ZERO, BigDecimal::add));
            paid.forEach(one -> one.path("costBasis").forEachEntry((field, value) -> {
                if (!sum.at("/costBasis/" + field).asBoolean()) {
                    sum.withObjectProperty("costBasis").set(field, value);
                }
            }));
        }
        all.stream()
                .flatMap(one -> one.path("models").valueStream())
                .collect(Collectors.groupingBy(model -> model.path("model").asText(), LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .forEach(same -> sum.withArrayProperty("models").add(sum(same)));
        return sum;
    }

    /** Returns each kind of warning once, with the number of further parts that have it. Counts of the rows to check are left out. */
    public static List<String> warnings(List<KubeObject> tasks) {
        var byKind = new LinkedHashMap<String, List<String>>();
        for (var task : tasks) {
            var view = TaskView.ofResource(task);
            var own = new ArrayList<>(view.status().warnings());
            own.removeAll(RowsToCheck.outdated(own, List.of()));
            own.remove(ResultFlaws.RESULT_CUT);
            own.addAll(view.costWarnings());
            own.forEach(warning -> byKind
                    .computeIfAbsent(warning.replaceFirst("^each/[^:]*: ", "").replaceAll("[0-9]+", ""),
                            _ -> new ArrayList<>())
                    .add(task.name() + ": " + warning));
        }
        return byKind.values()
                .stream()
                .map(same -> same.getFirst() + (same.size() == 1
                        ? ""
                        : " (and likewise in " + Phrases.counted(same.size() - 1, "further part") + ")"))
                .toList();
    }
}
