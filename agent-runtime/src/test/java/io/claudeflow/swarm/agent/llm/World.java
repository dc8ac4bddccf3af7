package io.claudeflow.swarm.agent.llm;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.agent.adapter.schema.JsonSchemas;
import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.llm.ConversationLoop.CutPolicy;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.kit.text.JsonText;
import io.claudeflow.swarm.mesh.agent.v1.Pause;
import io.claudeflow.swarm.mesh.agent.v1.PauseEnd;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.taskjson.conversation.ConversationPart;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A model that follows a script, tools that count their effects, and storage. It can crash before and after each of their actions. */
final class World implements ConversationStore, Model {
    Document.@Nullable Attachment attachment;

    final List<JsonNode> requests = new ArrayList<>();
    final Map<String, Integer> effects = new TreeMap<>();
    final Set<Integer> crashes = new HashSet<>();
    final List<Pause> pauses = new ArrayList<>();
    final Map<String, String> parts = new HashMap<>();
    ModelApi api = ModelApi.CHAT;
    String task = "task";
    AgentModel.@Nullable Choice choice;
    List<String> warnings = List.of();
    boolean memory = true;
    boolean approves = true;
    boolean retried;
    /** Whether a model that has not called the tool write is reminded. */
    boolean expectsPatch;
    String checkReport = "";
    /** Answers that come before those of the script. */
    final Queue<Answer> canned = new ArrayDeque<>();
    int turns = 40;
    int longestRequest = Integer.MAX_VALUE;
    int positions;
    int crashedCalls;
    double spent;
    @Nullable
    Integer context;
    @Nullable
    String answer;
    @Nullable
    String checkpoint;

    private final List<String> script;
    private PauseEnd pauseEnd = PauseEnd.getDefaultInstance();

    private static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** @param script one reply each: a text, {@code CUT}, or calls such as {@code >write a >read b} */
    World(String... script) {
        this.script = List.of(script);
    }

    private void mayCrash(boolean paid) {
        if (crashes.contains(positions++)) {
            crashedCalls += paid ? 1 : 0;
            throw new Crash();
        }
    }

    /** Runs attempts until one has the answer. */
    String run() {
        while (true) {
            try {
                var work = new Assignment(new Entry.Prompt(api, "system", task, choice),
                        List.of(tool("read", true), tool("write", false), tool("docs.delete", false).approved(),
                                tool("delegate", false)),
                        answer == null ? null : json(answer), turns, context, pauseEnd, retried, attachment,
                        checkReport, false);
                var loop = new ConversationLoop(new Conversation(this, checkpoint), work, this, new JsonSchemas(),
                        CutPolicy.ASK_AGAIN);
                var end = loop.run(_ -> {});
                while (expectsPatch && effects.keySet().stream().noneMatch(effect -> effect.startsWith("write"))
                        && loop.remindOfPatch(_ -> {})) {
                    end = loop.run(_ -> {});
                }
                switch (end) {
                    case ConversationLoop.Answered(var text) -> {
                        warnings = loop.warnings();
                        return text;
                    }
                    case ConversationLoop.Paused(var pause) -> {
                        mayCrash(false);
                        pauses.add(pause);
                        pauseEnd = PauseEnd.newBuilder()
                                .setId(pause.getId())
                                .setApproved(approves)
                                .setReason("Not today.")
                                .addAllResults(pause.getAwaitedList())
                                .build();
                    }
                }
            } catch (Crash e) {
                assertTrue(positions < 10_000, "it does not end");
            }
        }
    }

    private Tool tool(String name, boolean repeatable) {
        return new Tool(name, "",
                json("{'type':'object','required':['what'],'properties':{'what':{'type':'string','minLength':1}}}"),
                repeatable, false, arguments -> {
                    var what = arguments.path("what").asText();
                    mayCrash(false);
                    effects.merge(name + " " + what, 1, Integer::sum);
                    mayCrash(false);
                    return name.equals("delegate")
                            ? new Tool.Submitted(List.of(what))
                            : new Tool.Output(what.repeat(what.equals("long") ? 9_000 : 1), false);
                });
    }

    static JsonNode json(String text) {
        return JsonValues.parse(text.replace('\'', '"')).orElseThrow();
    }

    String lastRequest() {
        return requests.getLast().toString();
    }

    @Override
    public Answer call(ModelApi asked, JsonNode request) {
        mayCrash(false);
        if (request.toString().length() > longestRequest) {
            return new Answer(400, "{\"error\":{\"type\":\"exceed_context_size_error\",\"message\":\"too long\"}}", 0);
        }
        requests.add(request);
        mayCrash(true);
        if (!canned.isEmpty()) {
            return canned.remove();
        }
        var text = request.toString();
        int turn = text.split("signature|empty or cut off", -1).length - 1;
        return new Answer(200, reply(script.get(Math.min(turn, script.size() - 1)), text.length() / 3).toString(),
                spent);
    }

    private JsonNode reply(String line, int tokens) {
        boolean cut = line.equals("CUT");
        var text = line.startsWith(">") || cut ? "" : line;
        var calls = Stream.of((cut ? ">write cut" : line.startsWith(">") ? line : "").split(">"))
                .skip(1)
                .map(call -> call.strip().split(" ", -1))
                .toList();
        Function<String, String> each = form -> calls.stream()
                .map(call -> "," + form.formatted(call[0], call.length > 1 ? call[1] : ""))
                .collect(Collectors.joining());
        var reply = (ObjectNode) json(switch (api) {
            case CHAT ->
                "{'choices':[{'finish_reason':'%s','message':{'role':'assistant','signature':'s','content':'TEXT','tool_calls':[%s]}}]}"
                        .formatted(
                                cut ? "length" : "stop",
                                each.apply("{'id':'c','function':{'name':'%s','arguments':'{\\'what\\':\\'%s\\'}'}}")
                                        .replaceFirst(",", ""));
            case RESPONSES ->
                "{'status':'%s','output':[{'type':'reasoning','signature':'s'},{'type':'message','content':[{'type':'output_text','text':'TEXT'}]}%s]}"
                        .formatted(cut ? "incomplete" : "completed", each.apply(
                                "{'type':'function_call','call_id':'c','name':'%s','arguments':'{\\'what\\':\\'%s\\'}'}"));
            case MESSAGES ->
                "{'stop_reason':'%s','content':[{'type':'thinking','thinking':'Hm.'},{'type':'text','signature':'s','text':'TEXT'}%s]}"
                        .formatted(cut ? "max_tokens" : "end_turn",
                                each.apply("{'type':'tool_use','id':'c','name':'%s','input':{'what':'%s'}}"));
        });
        reply.putObject("usage").put("prompt_tokens", tokens).put("input_tokens", tokens);
        return JsonValues.parse(reply.toString().replace("\"TEXT\"", JsonText.quoted(text))).orElseThrow();
    }

    @Override
    public void checkpoint(String json) {
        assertTrue(json.length() <= CheckpointData.MAX_BYTES);
        // A reply that is lost before it is stored was still in flight.
        mayCrash(endsWithReply(json));
        checkpoint = json;
        mayCrash(false);
    }

    @Override
    public boolean keep(String name, String json) {
        mayCrash(endsWithReply(json));
        if (memory) {
            parts.put(name, json);
        }
        return memory;
    }

    private boolean endsWithReply(String json) {
        return ConversationPart.parse(json).all(this::read).getLast() instanceof Entry.Reply;
    }

    @Override
    public String read(String name) {
        return Objects.requireNonNull(parts.get(name));
    }

    World first(int status, String body) {
        canned.add(new Answer(status, json(body).toString(), 0));
        return this;
    }
}
