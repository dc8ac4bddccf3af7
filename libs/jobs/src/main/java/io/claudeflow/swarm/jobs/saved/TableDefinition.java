package io.claudeflow.swarm.jobs.saved;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.jobs.extract.ExtractRequest;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a person chooses for a table. A component that is null stays as it is.
 *
 * @param fields in the syntax of {@code --fields}; empty: they are not chosen yet
 * @param prompt empty: the default of {@code swarm extract}
 * @param model the name of a model that the swarm has; empty: the swarm's default
 */
public record TableDefinition(@Nullable String name, @Nullable String fields, @Nullable String prompt,
        @Nullable String model) {
    private static final int MAX_NAME_LENGTH = 200;

    /** Returns whether the documents would now be asked something else, or by another model. Throws Invalid. */
    boolean applyTo(TableState state, boolean isFixed, Caller caller) {
        state.name = name == null || name.isBlank() ? state.name : name.strip();
        Usage.require(state.name.length() <= MAX_NAME_LENGTH,
                "Give the table a name of at most " + MAX_NAME_LENGTH + " characters.");
        var newFields = Objects.requireNonNullElse(fields, state.fields).strip();
        var newPrompt = Objects.requireNonNullElse(prompt, state.prompt).strip();
        boolean asksAnew = !newFields.equals(state.fields) || !newPrompt.equals(state.prompt.strip());
        if (asksAnew) {
            Usage.require(!isFixed,
                    "The columns and the instructions cannot change after the table has run. Begin a new table.");
            state.fields = newFields;
            state.prompt = newPrompt;
            state.question = newFields.isEmpty()
                    ? JsonNodeFactory.instance.objectNode()
                    : question(newFields, newPrompt, caller);
        }
        if (model == null || model.equals(String.join(", ", state.models))) {
            return asksAnew;
        }
        state.models = model.isEmpty() ? List.of() : List.of(model);
        return true;
    }

    private static ObjectNode question(String fields, String prompt, Caller caller) {
        var request = new ExtractRequest.Builder();
        request.inputs = List.of(".");
        request.each = true;
        request.fields = fields;
        request.prompt = prompt.isEmpty() ? null : prompt;
        try {
            return request.build()
                    .recorded(Caller.of(Listener.SILENT, caller.variables(), caller.directory()))
                    .without(List.of("inputs", "rows", "sandbox"));
        } catch (SwarmException e) {
            // The page has no options.
            throw new SwarmException(e.code(), String.valueOf(e.getMessage())
                    .replace("--fields: ", "The columns cannot be used: ")
                    .replace("--prompt", "the instructions"), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SwarmException(ErrorCode.UNAVAILABLE, "The request was interrupted.", e);
        }
    }
}
