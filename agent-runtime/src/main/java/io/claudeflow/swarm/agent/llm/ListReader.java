package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.Entry.Listing.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gets an answer whose lists are too long for one reply, or whose document is too long for one request. It asks each part for its own elements, and
 * joins them. A part whose answer is cut off is made smaller, and if that is not possible, the model continues its answer. Each paid call is stored
 * before the next one, and what comes next follows from the stored entries. Blocks.
 */
public final class ListReader {
    private static final String ON_A_PART = "The item is read in parts, and its content above is only one of them: %s. Give every element that begins in this part,"
            + " in its order, also if several are equal. Leave out none, and take none from the other data, which only helps to understand the part."
            + " For a field that is no list, give what this part says about it, or null.";
    private static final String ON_THE_LAST = " If this part goes on with one of the last elements so far, begin with that element: repeat its fields,"
            + " add the new ones, and give only the new elements of its lists. Otherwise do not repeat it.";
    private static final String CONTINUE = "Your answer was cut off after %d elements, of which the last ones are shown. Answer with only the elements"
            + " after these. If an element with a list was not finished, begin with it: repeat its fields, and give only the rest of its list.";
    private static final String LAST = "last elements so far";
    private static final String NEXT = "first lines of the next part";
    private static final int NEXT_LINES = 3;
    private static final int NEXT_CHARS = 400;
    /** A text that gives this many times its length of answer is no table, so its halves would not give shorter answers. */
    private static final int MAX_ANSWER_PER_TEXT = 8;
    private static final int MIN_DIVISIBLE_CHARS = 400;
    /** The elements of a part take more tokens than the part, and both have to fit into the context. */
    private static final double SHARE_OF_CONTEXT = 0.5;
    private static final int MAX_FRUITLESS_CUTS = 3;
    private static final int MAX_REFUSALS_IN_A_ROW = 8;

    private final ListCalls calls;
    private final ListSchema schema;
    private final LongInput input;
    private final String source;
    private final List<PartAnswer> answers = new ArrayList<>();
    private final TableHeader header;
    /** For each list, its last element. */
    private JsonNode last = MissingNode.getInstance();
    private long bytes;
    private int fruitlessCuts;

    public ListReader(ListCalls calls, ListSchema schema, LongInput input) {
        this.calls = calls;
        this.schema = schema;
        this.input = input;
        header = new TableHeader(schema);
        source = Sha256.hex("lists " + input.digest()
                + calls.host().prompt(isWhole() ? null : new Document.Text(""), Map.of(), schema.whole()).text());
        calls.conversation().parts(source).stream().map(PartAnswer::new).forEach(this::remember);
    }

    private boolean isWhole() {
        return input instanceof WholeInput;
    }

    /** Whether an earlier attempt has stored parts of this input for the same task. */
    public boolean hasBegun() {
        return !answers.isEmpty();
    }

    /** Whether the step's conversation should end at a reply that was cut off, because parts can give what it lacks. */
    public boolean takesOver(String cutAnswer, long inARow) {
        return calls.conversation().isFirstRequest()
                && (count(CutAnswer.read(cutAnswer)) > 0 || inARow > 1 && isDivisible(0, input.length(), cutAnswer));
    }

    private long count(JsonNode answer) {
        return schema.lists().stream().flatMap(list -> Elements.in(answer.at(list.pointer()))).count();
    }

    /**
     * Begins after the answer on the whole input was cut off.
     *
     * @param pages the text of each page, if the input is a PDF that is sent as a file
     */
    public ListCalls.Completed afterCut(String cutAnswer, Supplier<List<String>> pages) throws IOException {
        cut(0, input.length(), cutAnswer, new PartSizes(input.length(), input.length(), 0));
        return resume(pages);
    }

    /** @param units how much of the input fits into one request */
    public ListCalls.Completed inParts(int units, Supplier<List<String>> pages) throws IOException {
        int size = calls.context() == null ? units : Math.max(1, (int) (SHARE_OF_CONTEXT * units));
        return complete(new PartSizes(size, size, 0), pages);
    }

    public ListCalls.Completed resume(Supplier<List<String>> pages) throws IOException {
        var listing = Objects.requireNonNull(answers.getLast().part().listing());
        return complete(new PartSizes(listing.units(), listing.maxUnits(), listing.answerChars()), pages);
    }

    private ListCalls.Completed complete(PartSizes sizes, Supplier<List<String>> pages) throws IOException {
        try {
            read(sizes);
        } catch (NoAnswerException e) {
            // A retry that began again would pay for the finished parts once more.
            throw e.asResumable();
        }
        var lists = new JoinedLists(answers, (from, to) -> input instanceof LongPdf
                ? pages.get().stream().limit(to).skip(from).collect(Collectors.joining("\n"))
                : text(from, to) + nextLines(to));
        var answer = new OtherFields(calls, schema, input, source).around(answers, lists);
        requireRoom(HeadAndTail.length(answer.toString()));
        var problem = calls.problem(schema.whole(), answer);
        if (problem.isPresent()) {
            throw new NoAnswerException(
                    "the joined answers on its parts do not fit the schema in answer: " + problem.get());
        }
        calls.host()
                .warn((answers.getFirst().part().to() == input.length()
                        ? "its answer is too long for one reply"
                        : "it is too long for one request")
                        + ", so the model has given its lists in "
                        + answers.stream().filter(one -> !one.is(Kind.CUT)).count() + " parts, which were joined");
        lists.warnings().forEach(calls.host()::warn);
        var doubts = new ArrayList<>(lists.doubts());
        int before = Objects.requireNonNull(answers.getFirst().part().listing()).elements();
        if (count(answer) < before) {
            doubts.add("the parts have given " + count(answer) + " elements, but the answer that was cut off had "
                    + before);
        }
        return new ListCalls.Completed(answer.toString(), doubts);
    }

    private void read(PartSizes first) throws IOException {
        var sizes = first;
        int refusals = 0;
        int calledOnPart = 0;
        for (int from = position(); from < input.length(); from = position()) {
            requireRoom(bytes);
            calledOnPart = continues() ? calledOnPart + 1 : 0;
            if (calledOnPart >= calls.turns()) {
                throw new SwarmException(GatewayProtocol.BUDGET_SPENT, "the model has not finished its answer in "
                        + calls.turns() + " turns; raise the task's budget.turns, as with: swarm task retry --turns");
            }
            int to = continues() ? answers.getLast().part().to() : input.end(from, sizes.units());
            try {
                var answer = ask(from, to);
                sizes = continues() ? sizes : sizes.afterAnswer(to - from, answer.toString().length());
                store(Kind.DONE, from, to, answer, sizes);
                refusals = 0;
                fruitlessCuts = 0;
            } catch (AnswerCutException e) {
                sizes = cut(from, to, e.text(), sizes);
            } catch (PromptTooLongException e) {
                if (continues() || to == input.end(from, 1) || ++refusals == MAX_REFUSALS_IN_A_ROW) {
                    throw new NoAnswerException(
                            "even a small part of it does not fit into one request: " + e.getMessage());
                }
                sizes = sizes.afterRefusal(to - from, e);
            }
        }
    }

    private static void requireRoom(long answerBytes) {
        if (answerBytes > MemoryVariables.MAX_VALUE_BYTES) {
            throw NoAnswerException.untilCorrected(ResultFlaws.LIST_TOO_LONG);
        }
    }

    private int position() {
        return answers.isEmpty()
                ? 0
                : answers.getLast().is(Kind.DONE) ? answers.getLast().part().to() : answers.getLast().part().from();
    }

    private boolean continues() {
        return !answers.isEmpty() && answers.getLast().is(Kind.BEGUN);
    }

    /** Stores what an answer that was cut off shows. Returns the sizes of the next parts. */
    private PartSizes cut(int from, int to, String text, PartSizes sizes) {
        var answer = CutAnswer.read(text);
        long elements = count(answer);
        if (!continues() && isDivisible(from, to, text) && (elements > 0 || ++fruitlessCuts < MAX_FRUITLESS_CUTS)) {
            // The model's own white space is not in the answers with which this length is compared.
            var smaller = sizes.afterCut(to - from, input instanceof LongText ? text(from, to) : "", elements,
                    answer.toString().length());
            store(Kind.CUT, from, to, answer, smaller);
            return smaller;
        }
        var earlier = onThisPart().stream().map(PartAnswer::json).toList();
        if (distinctElements(Stream.concat(earlier.stream(), Stream.of(answer))) <= distinctElements(
                earlier.stream())) {
            throw new NoAnswerException("the model's answer on " + input.label(from, to)
                    + " was cut off without a new element; raise its limit of tokens in llm.options, or its context");
        }
        store(Kind.BEGUN, from, to, answer, sizes);
        return sizes;
    }

    private boolean isDivisible(int from, int to, String cutAnswer) {
        return input.end(from, Math.max(1, (to - from) / 2)) < to && !(input instanceof LongText
                && to - from < Math.max(MIN_DIVISIBLE_CHARS, cutAnswer.length() / MAX_ANSWER_PER_TEXT));
    }

    /** The answers that the next one continues. */
    private List<PartAnswer> onThisPart() {
        return answers.reversed().stream().takeWhile(answer -> answer.is(Kind.BEGUN)).toList().reversed();
    }

    /** A model that begins again, or repeats one element for ever, adds none. */
    private int distinctElements(Stream<JsonNode> some) {
        return (int) some
                .flatMap(answer -> schema.lists().stream().flatMap(list -> Elements.in(answer.at(list.pointer()))))
                .map(Elements::values)
                .distinct()
                .count();
    }

    private JsonNode ask(int from, int to) throws IOException {
        var blocks = new LinkedHashMap<String, String>();
        var instruction = new ArrayList<String>();
        if (from > 0 && !header.text().isBlank()) {
            blocks.put(TableHeader.BLOCK, header.text());
        }
        if (!last.isMissingNode()) {
            blocks.put(LAST, last.toString());
        }
        if (!nextLines(to).isBlank()) {
            blocks.put(NEXT, nextLines(to));
        }
        if (to - from < input.length()) {
            instruction.add(ON_A_PART.formatted(input.label(from, to))
                    + (last.isMissingNode() || continues() ? "" : ON_THE_LAST));
        }
        if (continues()) {
            instruction.add(CONTINUE.formatted(onThisPart().stream().mapToLong(answer -> count(answer.json())).sum()));
        }
        var data = input.part(from, to);
        var ofPart = schema.ofPart();
        return calls.ask(calls.prompt(isWhole() ? null : data, blocks, ofPart, String.join("\n", instruction)),
                data instanceof Document.Attachment attached ? attached : null, ofPart, !isWhole(),
                (text, inARow) -> inARow > 1 || count(CutAnswer.read(text)) > 0);
    }

    /** An element that begins in a part may end in these. */
    private String nextLines(int from) {
        return input instanceof LongText
                ? text(from, input.end(from, NEXT_CHARS)).lines().limit(NEXT_LINES).collect(Collectors.joining("\n"))
                : "";
    }

    private String text(int from, int to) {
        return switch (input) {
            // The cells of a row have their line breaks as JSON writes them.
            case LongText(var text, var _) -> text.startsWith("{")
                    ? text.substring(from, to).replace("\\n", "\n")
                    : text.substring(from, to);
            case LongPages pages -> pages.text(from, to);
            default -> "";
        };
    }

    private void store(Kind kind, int from, int to, JsonNode answer, PartSizes sizes) {
        boolean cut = kind == Kind.CUT;
        var kept = !cut ? answer : answers.isEmpty() ? OtherFields.in(schema, answer) : MissingNode.getInstance();
        var part = new Entry.Part(source, from, to, input.label(from, to), kept.toString(), new Entry.Listing(kind,
                sizes.units(), sizes.maxUnits(), sizes.answerChars(), cut ? distinctElements(Stream.of(answer)) : 0));
        try {
            calls.store(part);
        } catch (NoAnswerException e) {
            throw NoAnswerException.untilCorrected(String.valueOf(e.getMessage()));
        }
        remember(new PartAnswer(part));
    }

    private void remember(PartAnswer answer) {
        answers.add(answer);
        if (!answer.is(Kind.CUT)) {
            header.learn(text(answer.part().from(), answer.part().to()), answer.json());
            for (var list : schema.lists()) {
                var elements = answer.json().at(list.pointer());
                bytes += HeadAndTail.length(elements.toString());
                last = elements.has(0) ? Elements.put(last, list.pointer(), Elements.withLastOnly(elements)) : last;
            }
        }
    }
}
