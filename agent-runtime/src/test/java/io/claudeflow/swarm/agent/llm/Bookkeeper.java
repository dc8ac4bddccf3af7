package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.agent.adapter.schema.JsonSchemas;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.mesh.agent.v1.PauseEnd;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A step whose model reads statements. The model answers only from the text of a request, and a token has three characters. */
final class Bookkeeper implements ListCalls.Host, PartReader.Host {
    static final String LINES = "{'type':'array','items':{'type':'object','required':['text','amount'],"
            + "'properties':{'date':{'type':'string'},'text':{'type':'string'},'amount':{'type':'number'}}}}";
    static final String STATEMENT = "{'type':'object','required':['account','lines','total'],"
            + "'properties':{'account':{'type':'string'},'lines':" + LINES + ",'total':{'type':'number'}}}";
    static final String ACCOUNTS = "{'type':'object','properties':{'accounts':{'type':'array','items':{'$ref':'#/$defs/one'}}},"
            + "'$defs':{'one':" + STATEMENT + "}}";
    private static final Pattern LINE = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d) +(\\S.*?) +(-?\\d+\\.\\d\\d)");
    private static final Pattern BLOCK = Pattern.compile("(?s)<data name=\"([^\"]*)\">\n(.*?)\n</data>");

    final World store = new World();
    final List<String> requests = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();
    long tokens;
    int maxTokens = 4_000;
    int stopsAfter = Integer.MAX_VALUE;
    int crashAtCall = -1;
    int budgetInCalls = Integer.MAX_VALUE;
    /** Whether it also gives the elements of the lines beyond its part. */
    boolean overreaches;
    boolean divisible = true;
    UnaryOperator<JsonNode> quirk = answer -> answer;
    @Nullable
    Integer context;

    private final ListSchema schema;
    private final String document;

    Bookkeeper(String schema, String document) {
        this.schema = new ListSchema(World.json(schema));
        this.document = document;
    }

    static String line(int number) {
        return String.format(Locale.ROOT, "2030-%02d-%02d  Payment to shop %-6s %8.2f\n", 1 + number / 28 % 12,
                1 + number % 28,
                Integer.toString(number + 1_000, 26).toUpperCase(Locale.ROOT), 10 + number * 0.37);
    }

    static String lines(int from, int to) {
        return IntStream.range(from, to).mapToObj(Bookkeeper::line).collect(Collectors.joining());
    }

    static String statement(String account, String lines) {
        return "Account " + account + "\n\nDate        Text                     Amount\n" + lines
                + "\nTotal 4711.15\n\n";
    }

    /** What a model without limits would answer. */
    JsonNode right() {
        return JsonValues.parse(read(document, JsonNodeFactory.instance.objectNode(), Integer.MAX_VALUE).toString())
                .orElseThrow();
    }

    /** One attempt of the step. */
    ListCalls.Completed run() throws IOException {
        var conversation = new Conversation(store, store.checkpoint);
        var calls = new ListCalls(conversation, this, new JsonSchemas(), context, 40);
        var text = new LongText(document, false);
        var reader = new ListReader(calls, schema, divisible ? text : new WholeInput(null));
        ListCalls.Completed first;
        try {
            first = reader.hasBegun()
                    ? reader.resume(List::of)
                    : new PartReader(conversation, this, context).run(text, (prompt, _, splits) -> {
                        var work = new Assignment(prompt, List.of(), schema.whole(), 5, context,
                                PauseEnd.getDefaultInstance(),
                                false, null, "", splits);
                        var loop = new ConversationLoop(conversation, work, model(null), calls.schemas(),
                                reader::takesOver);
                        return new ListCalls.Completed(((ConversationLoop.Answered) loop.run(_ -> {})).text(),
                                List.of());
                    }, units -> reader.inParts(units, List::of));
        } catch (AnswerCutException e) {
            first = reader.afterCut(e.text(), List::of);
        }
        var completed = new RowRequest(calls, schema, List.of(new Passage("", 0, document, false)))
                .complete(first.answer());
        var doubts = new ArrayList<>(first.doubts());
        doubts.addAll(completed.doubts());
        return new ListCalls.Completed(completed.answer(), doubts);
    }

    @Override
    public Entry.Prompt prompt(@Nullable Document data, Map<String, String> blocks, @Nullable JsonNode wanted) {
        var text = new StringBuilder("Extract the fields.\n\n");
        blocks.forEach((name, value) -> text.append(PromptData.block(name, value)).append("\n\n"));
        return new Entry.Prompt(ModelApi.CHAT, "",
                text + PromptData.block("item", data == null ? document : data.text()) + "\n\nSchema: " + wanted, null);
    }

    @Override
    public Entry.Prompt prompt(Document data, boolean notes) {
        return prompt(data, Map.of(), schema.whole());
    }

    @Override
    public Entry.Prompt partPrompt(Document data, boolean notes, String label) {
        return prompt(data, Map.of(), null);
    }

    @Override
    public Model model(Document.@Nullable Attachment attachment) {
        return (_, request) -> answer(String.join("\n", request.findValuesAsText("content")));
    }

    private Model.Answer answer(String request) {
        if (requests.size() == crashAtCall) {
            crashAtCall = -1;
            throw new IllegalStateException("crash");
        } else if (requests.size() >= budgetInCalls) {
            return new Model.Answer(402, "{\"error\":{\"type\":\"BudgetSpent\",\"message\":\"the budget is spent\"}}",
                    1);
        }
        requests.add(request);
        var text = quirk.apply(reply(request)).toString();
        boolean cut = text.length() > 3 * maxTokens;
        var given = cut ? text.substring(0, 3 * maxTokens) : text;
        tokens += (request.length() + given.length()) / 3;
        var body = JsonNodeFactory.instance.objectNode();
        body.putArray("choices")
                .addObject()
                .put("finish_reason", cut ? "length" : "stop")
                .putObject("message")
                .put("content", given);
        return new Model.Answer(200, body.toString(), 0);
    }

    private JsonNode reply(String request) {
        var blocks = BLOCK.matcher(request)
                .results()
                .collect(Collectors.toMap(one -> one.group(1), one -> one.group(2)));
        var text = blocks.getOrDefault("item", "")
                + (overreaches ? "\n" + blocks.getOrDefault("first lines of the next part", "") : "");
        var last = JsonValues
                .parse(blocks.getOrDefault("last elements so far",
                        blocks.getOrDefault("elements before these lines", "{}")))
                .orElseThrow();
        if (request.contains("Your answer was cut off")) {
            var after = last.findValuesAsText("text").getLast() + " ";
            text = text.substring(text.indexOf('\n', text.indexOf(after)) + 1);
        }
        var answer = read(text, last, stopsAfter);
        if (request.contains("give only those of this schema") || request.contains("Merge them")) {
            var total = Pattern.compile("(?s).*(?:Total |\"total\":)([\\d.]+\\d).*").matcher(text);
            return JsonNodeFactory.instance.objectNode()
                    .put("total", total.matches() ? new BigDecimal(total.group(1)) : null);
        } else if (request.contains("marksWithoutElement")) {
            var object = answer instanceof ObjectNode own
                    ? own
                    : JsonNodeFactory.instance.objectNode().<ObjectNode>set("elements", answer);
            var marks = object.putArray("marksWithoutElement");
            Pattern.compile("\\[#(\\d+)]\n.*Discount")
                    .matcher(text)
                    .results()
                    .forEach(one -> marks.add(Integer.parseInt(one.group(1))));
            return object;
        }
        return answer;
    }

    private JsonNode read(String text, JsonNode last, int most) {
        var accounts = JsonNodeFactory.instance.arrayNode();
        boolean several = schema.whole().has("$defs");
        var account = account(accounts, several ? last.findPath("account").textValue() : null);
        int count = 0;
        for (var line : text.lines().toList()) {
            var row = LINE.matcher(line);
            if (line.startsWith("Account ") && (count < most || !several)) {
                if (account.path("lines").isEmpty() && account.path("total").isNull()) {
                    accounts.remove(accounts.size() - 1);
                }
                account = account(accounts, line.substring("Account ".length()));
            } else if (line.startsWith("Total ") && (count <= most || !several)) {
                account.put("total", new BigDecimal(line.substring("Total ".length())));
            } else if (row.matches() && !line.contains("Discount") && count++ < most) {
                account.withArrayProperty("lines")
                        .addObject()
                        .put("date", row.group(1))
                        .put("text", row.group(2))
                        .put("amount", new BigDecimal(row.group(3)));
            }
        }
        return several
                ? JsonNodeFactory.instance.objectNode().set("accounts", accounts)
                : schema.whole().has("items") ? account.path("lines") : account;
    }

    private static ObjectNode account(ArrayNode accounts, @Nullable String name) {
        var account = accounts.addObject().put("account", name);
        account.putArray("lines");
        return account.putNull("total");
    }

    @Override
    public void finished(Entry.Part part) {
        // The requests show what was read.
    }

    @Override
    public void warn(String warning) {
        warnings.add(warning);
    }
}
