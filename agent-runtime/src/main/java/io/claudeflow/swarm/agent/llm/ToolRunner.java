package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.Pause;
import io.claudeflow.swarm.mesh.llm.LlmState;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.Entry.Called.Loss;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the calls of a reply. {@link Entry.Calling} is durable before a tool runs, and {@link Entry.Called} after it. So after a crash it is
 * known which call may have run, and only a repeatable one runs again.
 */
public final class ToolRunner {

    private static final int ID_DIGITS = 8;

    private final Conversation conversation;
    private final Assignment work;
    private final Schemas schemas;
    private boolean hasAsked;

    ToolRunner(Conversation conversation, Assignment work, Schemas schemas) {
        this.conversation = conversation;
        this.work = work;
        this.schemas = schemas;
    }

    /**
     * Takes one call a step further. Returns the pause if it has to wait.
     *
     * @param last the last entry about this call; null: there is none
     */
    Optional<Pause> advance(int index, Entry.Call call, @Nullable Entry last) {
        if (last instanceof Entry.Awaiting awaiting) {
            return work.pauseEnd().getId().equals(awaiting.pause())
                    ? finishDelegation(index, work.pauseEnd().getResultsList())
                    : Optional.of(Pause.newBuilder().setId(awaiting.pause()).addAllAwaited(awaiting.tasks()).build());
        }
        var tool = work.tools().stream().filter(one -> one.modelName().equals(call.tool())).findFirst().orElse(null);
        if (last instanceof Entry.Calling && (tool == null || !tool.repeatable())) {
            return finish(index,
                    "The agent was interrupted during this call, so it is unknown whether the call had its effect."
                            + " Check that before you repeat it.",
                    true);
        }
        if (tool == null) {
            return finish(index,
                    "There is no such tool. There are: " + work.tools().stream().map(Tool::modelName).toList(), true);
        }
        var arguments = JsonValues.parse(call.arguments().isBlank() ? "{}" : call.arguments())
                .filter(JsonNode::isObject)
                .orElse(null);
        var problem = arguments == null ? Optional.of("they are not a JSON object") : problem(tool, arguments);
        if (arguments == null || problem.isPresent()) {
            return finish(index, "The tool did not run, because its arguments are invalid: " + problem.orElse(""),
                    true);
        }
        if (!tool.approve()) {
            return run(index, tool, arguments);
        }
        // A retry may have changed the set-up, so the id that a person has seen before it approves nothing.
        if (!(last instanceof Entry.Asked asked) || work.retried() && !hasAsked) {
            hasAsked = true;
            conversation.add(new Entry.Asked(index, newId()));
            return Optional.empty();
        }
        if (!work.pauseEnd().getId().equals(asked.pause())) {
            return Optional.of(Pause.newBuilder()
                    .setId(asked.pause())
                    .setTool(tool.name())
                    .setArguments(arguments.toString())
                    .build());
        }
        return work.pauseEnd().getApproved()
                ? run(index, tool, arguments)
                : finish(index,
                        ("A person has rejected this call, so it did not run. " + work.pauseEnd().getReason()).strip(),
                        true);
    }

    private Optional<String> problem(Tool tool, JsonNode arguments) {
        if (tool.approve() && arguments.toString().length() > LlmState.Approval.MOST_ARGUMENTS) {
            return Optional.of("a person has to read them, so they may have at most " + LlmState.Approval.MOST_ARGUMENTS
                    + " characters");
        }
        try {
            return schemas.problem(tool.schema(), arguments);
        } catch (IllegalArgumentException e) {
            // An MCP server with a schema that cannot be read still checks the arguments itself.
            return Optional.empty();
        }
    }

    private Optional<Pause> run(int index, Tool tool, JsonNode arguments) {
        conversation.add(new Entry.Calling(index));
        Tool.Result result;
        try {
            result = tool.action().apply(arguments);
        } catch (SwarmException e) {
            result = new Tool.Output(String.valueOf(e.getMessage()), true);
        }
        conversation.add(switch (result) {
            case Tool.Output(var text, var error, var lacksMedia) ->
                called(index, cut(text.isEmpty() ? "(no output)" : text, longest()), error, text.length() > longest(),
                        lacksMedia);
            case Tool.Submitted(var tasks) -> new Entry.Awaiting(index, newId(), tasks);
        });
        return Optional.empty();
    }

    private Optional<Pause> finish(int index, String output, boolean error) {
        conversation.add(new Entry.Called(index, output, error, null));
        return Optional.empty();
    }

    private Optional<Pause> finishDelegation(int index, List<String> results) {
        int most = longest() / Math.max(1, results.size());
        var output = IntStream.range(0, results.size())
                .mapToObj(at -> (results.size() == 1 ? "" : "Result of task " + (at + 1) + ":\n")
                        + cut(results.get(at), most))
                .collect(Collectors.joining("\n\n"));
        conversation
                .add(called(index, output, false, results.stream().anyMatch(result -> result.length() > most), false));
        return Optional.empty();
    }

    private static Entry.Called called(int index, String output, boolean error, boolean isCut, boolean lacksMedia) {
        var losses = Stream.of(Loss.MIDDLE, Loss.MEDIA)
                .filter(loss -> loss == Loss.MIDDLE ? isCut : lacksMedia)
                .toList();
        return new Entry.Called(index, output, error, losses.isEmpty() ? null : losses);
    }

    private int longest() {
        return Assignment.maxOutput(work.context());
    }

    /** Keeps the head and the tail of a long text. */
    public static String cut(String text, int most) {
        if (text.length() <= most) {
            return text;
        }
        int head = text.offsetByCodePoints(most / 2 + 1, -1);
        int tail = text.offsetByCodePoints(text.length() - most / 2, 1);
        return text.substring(0, head) + "\n[... " + (tail - head) + " characters are left out ...]\n"
                + text.substring(tail);
    }

    private static String newId() {
        return UUID.randomUUID().toString().substring(0, ID_DIGITS);
    }
}
