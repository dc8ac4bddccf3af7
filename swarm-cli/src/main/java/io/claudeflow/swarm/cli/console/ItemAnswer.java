package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.Edit;
import io.claudeflow.swarm.jobs.table.layout.CellInput;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.marks.CorrectedRun;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.tables.table.ValueSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The answer of one item as the console shows it, and what a person's actions on it mean. It has no side effects.
 *
 * @param answer with the corrections
 * @param digest changes with the item's content, with the model's answer and with the length of a list, so that a pointer always means the value that
 *        the person has seen. It does not change with a corrected value, so that several edits of one item can wait to be saved
 */
record ItemAnswer(JsonNode run, JsonNode schema, JsonNode answer, String digest) {
    /**
     * A value, and what can be typed in its place.
     *
     * @param expected completes the sentence "Type …"
     * @param source null: the value was not looked up
     */
    record Value(String pointer, String text, String expected, List<String> choices, @Nullable String proposal,
            @Nullable Source source) {}

    /**
     * @param explained whether {@code place} says more than whether the value was found
     * @param file the attachment that has the value, or empty
     * @param page from 1; 0: it is not known
     */
    record Source(String pointer, boolean found, boolean confirmed, boolean corrected, boolean explained, String place,
            String file, int page, String before, String match, String after) {
        static Source of(ValueSource source) {
            var facts = source.facts();
            return new Source(source.pointer(), source.found(), source.confirmed(), facts.has("was"),
                    source.confirmed() || facts.hasNonNull("doubt"), source.place(), source.text("file"),
                    facts.path("page").asInt(), source.text("before"), source.text("match"), source.text("after"));
        }
    }

    static ItemAnswer of(ItemResults results, int position) {
        var run = results.runs().get(position);
        var answer = Answers.read(run.path("result").asText());
        return new ItemAnswer(run,
                results.schemas().getOrDefault(run.path("subtask").asText(), MissingNode.getInstance()), answer,
                Sha256.hex(String.join("\0", RunContents.of(run),
                        run.path("modelResult").asText(run.path("result").asText()), lengthsOfLists(answer))));
    }

    private static String lengthsOfLists(JsonNode value) {
        return value.valueStream()
                .map(ItemAnswer::lengthsOfLists)
                .collect(Collectors.joining("", value.isArray() ? value.size() + "," : "", ""));
    }

    CellInput input(String pointer) {
        if (!pointer.isEmpty() && !pointer.startsWith("/")) {
            throw invalid("a value is named by a JSON pointer, which begins with a slash");
        }
        return new CellInput(schema, answer, pointer);
    }

    Value value(String pointer) {
        var input = input(pointer);
        var facts = sources().path(pointer);
        return new Value(pointer, input.text(), input.expected(), input.choices(), input.proposal(facts).orElse(null),
                facts.isMissingNode() ? null : Source.of(new ValueSource(pointer, facts)));
    }

    /** Returns the values in the order of the answer, and then the marked fields that the answer lacks. */
    List<Value> values() {
        var pointers = new LinkedHashSet<String>();
        Answers.leaves(answer, "", (pointer, _) -> pointers.add(pointer));
        sources().forEachEntry((pointer, facts) -> {
            if (!facts.path("found").asBoolean() || answer.at(pointer).isMissingNode()) {
                pointers.add(pointer);
            }
        });
        return pointers.stream().filter(pointer -> !pointer.isEmpty()).map(this::value).toList();
    }

    /** Returns why the item is to check as a whole. */
    List<String> doubts() {
        return run.at("/sources/doubts").valueStream().map(JsonNode::asText).toList();
    }

    /** A doubt about an item ends only when all its values are confirmed, which may be in thousands of rows. Empty: it has none, and is not confirmed. */
    Optional<Boolean> isWholeItemConfirmed() {
        var open = new LinkedHashSet<String>();
        boolean hasConfirmed = !confirmedAsTheyWere().isEmpty();
        if (hasConfirmed) {
            Answers.leaves(answer, "", (pointer, value) -> {
                if (!value.isNull() && !isCovered(pointer)) {
                    open.add(pointer);
                }
            });
        }
        return doubts().isEmpty()
                ? Optional.of(true).filter(_ -> hasConfirmed && open.isEmpty())
                : Optional.of(false);
    }

    private JsonNode sources() {
        return run.at("/sources/values");
    }

    private boolean isCovered(String pointer) {
        return sources().path(pointer).path("confirmed").asBoolean()
                || !pointer.isEmpty() && isCovered(pointer.substring(0, pointer.lastIndexOf('/')));
    }

    private List<String> confirmedAsTheyWere() {
        return sources().propertyStream()
                .filter(source -> source.getValue().path("confirmed").asBoolean() && !source.getValue().has("was"))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Throws Invalid. An action has the same effect if it is repeated. Only {@code unconfirm} needs the latest corrections in the run.
     *
     * @param position the run's position among those with which the edits are stored
     * @param request has the {@code action}, the {@code digest}, the {@code pointers} of the values, and for {@code set} the typed {@code value}
     */
    List<Edit> edits(int position, JsonNode request) {
        if (!digest.equals(request.path("digest").asText())) {
            throw invalid("the row has changed since it was shown; look at it again");
        }
        var pointers = request.path("pointers").valueStream().map(JsonNode::asText).toList();
        var action = request.path("action").asText();
        var edits = switch (action) {
            case "set" -> pointers.stream().<Edit>map(one -> new Edit.Correct(position, one, typed(one, request)));
            case "undo" -> pointers.stream().map(one -> Edit.undo(position, one));
            case "confirm" -> pointers.stream().map(one -> Edit.confirm(position, one));
            case "unconfirm" -> confirmedAsTheyWere().stream()
                    .filter(one -> pointers.stream().anyMatch(outer -> (one + "/").startsWith(outer + "/")))
                    .map(one -> Edit.undo(position, one));
            default -> throw invalid("action: '" + action + "' has to be set, undo, confirm or unconfirm");
        };
        return edits.toList();
    }

    /**
     * The model's own value confirms that one value. The action {@code confirm} would also accept the doubts about its row, such as that it is a
     * duplicate.
     */
    private JsonNode typed(String pointer, JsonNode request) {
        if (!request.path("value").isTextual()) {
            throw invalid("value: has to be a text, which is empty if the item has no such value");
        }
        var text = request.path("value").asText();
        var input = input(pointer);
        var ofModel = new CellInput(schema, CorrectedRun.modelAnswer(run), pointer);
        return (text.equals(ofModel.text()) ? ofModel : input).read(text);
    }

    private static SwarmException invalid(String problem) {
        return new SwarmException(ErrorCode.INVALID, problem);
    }
}
