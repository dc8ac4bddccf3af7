package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.documents.source.CheckWarning;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.CorrectedAnswer;
import io.claudeflow.swarm.jobs.corrections.Correction;
import io.claudeflow.swarm.jobs.corrections.Fields;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import java.util.ArrayList;
import java.util.List;

/** Puts corrections into a run, as the hive-mind lists it. The answer of the model is then in {@code modelResult}. */
public final class CorrectedRun {
    private static final int NAMED_LOSSES = 3;

    private CorrectedRun() {}

    /** Returns the answer without corrections; a missing node if the run has none with fields. */
    public static JsonNode modelAnswer(JsonNode run) {
        return Answers.read(RunContents.hasFields(run) && !run.path("resultTruncated").asBoolean()
                ? run.path("modelResult").asText(run.path("result").asText())
                : "");
    }

    public static boolean isCorrected(JsonNode run) {
        return run.has("modelResult");
    }

    /** Returns how many corrected values belong to fields that the task has not asked for. */
    public static long apply(ObjectNode run, List<Correction> corrections, Fields fields) {
        var model = modelAnswer(run);
        if (model.isMissingNode()) {
            return 0;
        }
        var answer = new CorrectedAnswer(model, corrections, fields);
        put(answer, run);
        return answer.unasked();
    }

    private static void put(CorrectedAnswer answer, ObjectNode run) {
        boolean confirmed = answer.isConfirmed();
        if (answer.applied().isEmpty() && answer.lost().isEmpty() && !confirmed) {
            return;
        }
        if (answer.applied().values().stream().anyMatch(CorrectedAnswer.Applied::changed)) {
            run.set("modelResult", run.path("result"));
            run.put("result", Answers.text(answer.json()));
        }
        boolean lookedUp = run.path("sources").has("status");
        RunMarks.change(run, sources -> {
            mark(sources.withObjectProperty("values"), answer);
            if (confirmed) {
                sources.remove("doubts");
            }
            losses(answer.lost()).forEach(loss -> sources.withArrayProperty("doubts").add(loss));
        });
        var sources = run.withObjectProperty("sources");
        if (sources.path("status").asText().equals(ItemSources.NOT_CHECKED) && !lookedUp) {
            sources.remove("status");
        } else if (sources.path("status").asText().equals(ItemSources.NOT_CHECKED) && confirmed) {
            sources.put("status", ItemSources.FOUND);
            run.withArrayProperty("warnings").removeIf(warning -> warning.asText().startsWith("not checked: "));
        }
        if (run.path("warnings").isEmpty()) {
            run.remove("warnings");
        }
    }

    private static void mark(ObjectNode values, CorrectedAnswer answer) {
        values.properties()
                .removeIf(old -> !answer.applied().containsKey(old.getKey()) && answer.covers(old.getKey()));
        answer.applied().forEach((pointer, applied) -> {
            // A confirmed value keeps the place where it was found. So does a date for which a person has chosen the order of day and month.
            var old = values.path(pointer);
            var facts = !applied.changed() && old.path("found").asBoolean() || DateMarks.isOpen(old)
                    ? values.withObjectProperty(pointer)
                    : values.putObject(pointer);
            facts.put("found", true).put("confirmed", true).remove("doubt");
            if (applied.changed()) {
                facts.set("was", applied.was().isMissingNode() ? NullNode.getInstance() : applied.was());
                settleSharedAmounts(values, pointer, answer);
            }
        });
    }

    /** An amount that two fields of an element had belongs to the other field once one of them is corrected. */
    private static void settleSharedAmounts(ObjectNode values, String corrected, CorrectedAnswer answer) {
        var element = corrected.substring(0, Math.max(0, corrected.lastIndexOf('/')));
        Answers.leaves(answer.json().at(element), element, (pointer, _) -> {
            if (values.path(pointer) instanceof ObjectNode facts
                    && facts.path("doubt").asText().endsWith(CheckWarning.sharedWith(corrected))) {
                facts.put("found", true).remove("doubt");
            }
        });
    }

    private static List<String> losses(List<Correction> lost) {
        var losses = new ArrayList<String>();
        for (var correction : lost) {
            var element = Answers.brief(correction.element().json());
            correction.values().forEach((pointer, value) -> {
                if (value.changed()) {
                    losses.add("the correction " + correction.id(pointer) + " (" + correction.field(pointer) + " = "
                            + Answers.brief(value.value()) + ") no longer finds its element " + element);
                }
            });
            if (correction.confirmed() || correction.values().values().stream().anyMatch(value -> !value.changed())) {
                losses.add("the confirmation " + correction.confirmationId() + " no longer finds its element " + element
                        + " in " + correction.field(""));
            }
        }
        if (losses.size() > NAMED_LOSSES) {
            int more = losses.size() - NAMED_LOSSES;
            losses.subList(NAMED_LOSSES, losses.size()).clear();
            losses.add(more + " more have no element either (see: swarm knowledge corrections)");
        }
        return losses;
    }
}
