package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.source.MissingRows;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Asks once more for the rows that an answer seems to lack. A suspected line is cleared by an element, or by the model's word that it has none. Any
 * other line is a doubt, also if the call fails, because the answer is paid for. Blocks.
 */
public final class RowRequest {
    private static final String INSTRUCTION = "An earlier answer has no element for the lines that follow a mark such as [#1]. The content above has only"
            + " these lines and their surroundings. Give an element for each marked line that is one, in their order, and for no other line."
            + " Put the numbers of the marked lines that the task does not ask for into \"%s\". Use null for the fields beside the lists.";
    private static final String NESTED = " Put each element into the one that it belongs to, with the fields of that one.";
    private static final String BEFORE = "elements before these lines";
    private static final String NO_ELEMENTS = "marksWithoutElement";
    private static final String WRAPPER = "elements";
    private static final int MAX_LINES = 100;
    private static final int MAX_CHARS = 40_000;
    /** The rest of the room is for the prompt and the answer. */
    private static final int SHARE_OF_CONTEXT = 4;
    /** A model that stops early again is asked for the further lines only if it has cleared this many. */
    private static final int MIN_PROGRESS = 10;

    private final ListCalls calls;
    private final JsonNode wholeSchema;
    private final List<Passage> passages;
    private final boolean wrapped;
    /** Its root is an object, which has room for the model's word. */
    private final ListSchema schema;
    /** The places of the lines that are no elements. */
    private final Set<String> dismissed = new HashSet<>();

    public RowRequest(ListCalls calls, ListSchema schema, List<Passage> passages) {
        this.calls = calls;
        this.passages = passages;
        wholeSchema = schema.whole();
        wrapped = schema.fields().getFirst().pointer().matches();
        this.schema = wrapped ? schema.inObject(WRAPPER) : schema;
    }

    /** The doubts about an answer for which no model is called. */
    public static List<String> doubts(JsonNode answer, ListSchema schema, List<Passage> passages) {
        return suspected(answer, schema, passages).stream().map(MissingRows::doubt).toList();
    }

    /** The doubts about rows in recognised text. The model is not asked for them, because it would then repeat the mistakes of the recognition. */
    public static List<String> doubtsInScans(JsonNode answer, ListSchema schema, List<Passage> passages) {
        var scans = passages.stream()
                .filter(Passage::recognized)
                .map(scan -> Map.entry(scan.file(), scan.page()))
                .collect(Collectors.toSet());
        if (scans.isEmpty() || !schema.hasLists()) {
            return List.of();
        }
        return suspected(answer, schema, passages).stream()
                .map(rows -> new MissingRows(rows.list(),
                        rows.lines()
                                .stream()
                                .filter(line -> scans.contains(Map.entry(line.file(), line.page())))
                                .toList()))
                .filter(rows -> !rows.lines().isEmpty())
                .map(MissingRows::doubt)
                .toList();
    }

    private static List<MissingRows> suspected(JsonNode answer, ListSchema schema, List<Passage> passages) {
        var full = schema.lists()
                .stream()
                .filter(list -> answer.at(list.pointer())
                        .size() >= list.schema().path("maxItems").asInt(Integer.MAX_VALUE))
                .map(list -> list.pointer().toString())
                .toList();
        var missing = MissingRows.in(answer, schema.whole(), passages)
                .stream()
                .filter(rows -> !full.contains(rows.list()))
                .toList();
        return missing.isEmpty() ? ofEmptyList(answer, schema, passages).stream().toList() : missing;
    }

    /** An empty list is often right, as for the discounts of an invoice. So its table has to be much longer than the other lists. */
    private static Optional<MissingRows> ofEmptyList(JsonNode answer, ListSchema schema, List<Passage> passages) {
        long records = Elements.in(answer).filter(JsonNode::isObject).count();
        return schema.lists()
                .stream()
                .filter(list -> schema.hasRecords(list) && answer.at(list.pointer()).isEmpty())
                .findFirst()
                .flatMap(list -> MissingRows.ofEmpty(list.pointer().toString(), passages))
                .filter(rows -> rows.lines().size() > 2 * records);
    }

    public ListCalls.Completed complete(String given) {
        var original = JsonValues.parse(given).orElseThrow();
        var answer = wrapped ? JsonNodeFactory.instance.objectNode().set(WRAPPER, original) : original;
        var suspected = suspected(answer, schema, passages);
        if (suspected.isEmpty()) {
            return new ListCalls.Completed(given, List.of());
        }
        var added = new AddedRows(answer.deepCopy(), schema, answer.at(suspected.getFirst().list()).isEmpty());
        var failure = Optional.<String>empty();
        try {
            askAll(new SuspectedLines(suspected, passages), answer, added, Sha256.hex("missing " + given));
        } catch (NoAnswerException e) {
            failure = Optional.of(String.valueOf(e.getMessage()));
        } catch (SwarmException e) {
            if (!e.code().equals(GatewayProtocol.BUDGET_SPENT) && !e.code().equals(GatewayProtocol.UPSTREAM_FAILED)) {
                throw e;
            }
            failure = Optional.of(String.valueOf(e.getMessage()));
        }
        var completed = added.answer();
        var problem = calls.problem(wholeSchema, unwrapped(completed));
        failure.or(() -> problem)
                .ifPresent(cause -> calls.host().warn("the request for missing rows has failed: " + cause));
        var result = problem.isEmpty() ? completed : answer;
        return new ListCalls.Completed(unwrapped(result).toString(), remaining(result));
    }

    private JsonNode unwrapped(JsonNode answer) {
        return wrapped ? answer.path(WRAPPER) : answer;
    }

    private List<String> remaining(JsonNode answer) {
        var doubts = new ArrayList<String>();
        for (var rows : suspected(answer, schema, passages)) {
            var lines = rows.lines().stream().filter(line -> !dismissed.contains(line.place())).toList();
            if (!lines.isEmpty()) {
                doubts.add(new MissingRows(rows.list().substring(wrapped ? WRAPPER.length() + 1 : 0), lines).doubt());
            }
        }
        return doubts;
    }

    private void askAll(SuspectedLines lines, JsonNode answer, AddedRows added, String source) {
        var stored = calls.conversation().parts(source).iterator();
        var header = new TableHeader(schema);
        var text = passages.stream().map(Passage::text).collect(Collectors.joining("\n"));
        // Without an element, the header is what stands before the first suspected line.
        header.learn(answer.at(lines.get(0).list()).isEmpty()
                ? text.substring(0, Math.max(0, text.indexOf(lines.get(0).line().text())))
                : text, answer);
        var context = calls.context();
        long chars = context == null
                ? MAX_CHARS
                : Math.min(MAX_CHARS, Turns.maxPromptChars(context) / SHARE_OF_CONTEXT);
        int count = MAX_LINES;
        for (int from = 0; from < lines.size();) {
            var part = stored.hasNext()
                    ? stored.next()
                    : ask(lines, from, lines.end(from, count, chars), header.text(), added.before(lines.get(from)),
                            source);
            var reply = new PartAnswer(part).json();
            var shown = lines.between(from, part.to());
            var cleared = added.add(reply, shown);
            for (var mark : reply.path(NO_ELEMENTS)) {
                int at = mark.asInt() - 1;
                if (0 <= at && at < shown.size() && !cleared.get(at)) {
                    dismissed.add(shown.get(at).line().place());
                    cleared.set(at);
                }
            }
            if (cleared.isEmpty()) {
                return;
            }
            if (dismissed.size() == part.to() && answer.at(shown.getFirst().list()).isEmpty()) {
                // The task does not ask for this table, so its further lines are not paid for.
                lines.between(0, lines.size()).forEach(suspect -> dismissed.add(suspect.line().place()));
                return;
            }
            boolean stoppedEarly = cleared.length() < shown.size() && cleared.cardinality() >= MIN_PROGRESS;
            count = stoppedEarly ? cleared.length() : count;
            from = stoppedEarly ? from + cleared.length() : part.to();
        }
    }

    private Entry.Part ask(SuspectedLines lines, int from, int to, String header, JsonNode before, String source) {
        var wanted = (ObjectNode) schema.ofPart();
        // Only the elements are used, so a reply that leaves out the other fields is as good.
        wanted.remove("required");
        wanted.withObjectProperty("properties")
                .putObject(NO_ELEMENTS)
                .put("type", "array")
                .putObject("items")
                .put("type", "integer");
        var blocks = new LinkedHashMap<String, String>();
        if (!header.isBlank()) {
            blocks.put(TableHeader.BLOCK, header);
        }
        blocks.put(BEFORE, before.toString());
        var prompt = calls.prompt(new Document.Text(lines.excerpt(from, to)), blocks, wanted,
                INSTRUCTION.formatted(NO_ELEMENTS) + (lines.areNested() ? NESTED : ""));
        JsonNode reply;
        try {
            reply = calls.ask(prompt, null, wanted, true, (text, _) -> !text.isBlank());
        } catch (AnswerCutException e) {
            reply = CutAnswer.read(e.text());
        } catch (PromptTooLongException e) {
            if (to - from == 1) {
                throw new NoAnswerException("even one line does not fit into a request: " + e.getMessage());
            }
            return ask(lines, from, (from + to) / 2, header, before, source);
        }
        var part = new Entry.Part(source, from, to,
                "the lines that seem to be missing, " + (from + 1) + " to " + to + " of " + lines.size(),
                reply.toString(), Entry.Listing.of(Entry.Listing.Kind.MISSING));
        calls.store(part);
        return part;
    }
}
