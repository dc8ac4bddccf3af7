package io.claudeflow.swarm.mesh.llm;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a task says about language models.
 *
 * @param tools names of built-in tools and of MCP servers
 * @param approve the tools whose calls a person has to approve: names from {@code tools}, or {@code <server>.<tool>}
 * @param answer the JSON Schema of the result; null: any text
 * @param tokens the limit for the task and the tasks that it submits together; null: the {@link DefaultBudget}, unless there is a limit on the cost
 * @param turns the limit for each conversation; null: {@value #TURNS} or {@value #TURNS_WITH_SHELL_AND_INPUTS}
 * @param models names from the SwarmCluster's {@code languageModels}, the cheapest first; empty: each agent uses its own model
 * @param cost the limit for what the task and the tasks that it submits may cost together; null: none
 */
public record LlmSettings(List<String> tools, List<String> approve, @Nullable String answer, @Nullable Long tokens,
        @Nullable Integer turns, List<String> models, @Nullable BigDecimal cost) {
    public static final LlmSettings NONE = new LlmSettings(List.of(), List.of(), null, null, null, List.of(), null);
    public static final int TURNS = 40;
    /** The default for a model that has a shell and inputs, because work on a repository takes many commands. */
    public static final int TURNS_WITH_SHELL_AND_INPUTS = 200;
    /** The built-in tool that runs commands. */
    public static final String SHELL = "shell";
    /** The built-in tool with which a model asks another agent. */
    public static final String AGENTS = "agents";
    /** The built-in tool with which a model submits tasks. */
    public static final String TASKS = "tasks";

    public LlmSettings {
        tools = List.copyOf(tools);
        approve = List.copyOf(approve);
        models = List.copyOf(models);
        cost = new TaskBudget(null, null, cost).cost();
    }

    public TaskBudget budget() {
        return new TaskBudget(tokens, turns, cost);
    }

    /** A copy with these limits in place of its own. */
    public LlmSettings with(TaskBudget budget) {
        return new LlmSettings(tools, approve, answer, budget.tokens(), budget.turns(), models, budget.cost());
    }

    /** A copy with other models. */
    public LlmSettings withModels(List<String> names) {
        return new LlmSettings(tools, approve, answer, tokens, turns, names, cost);
    }

    /** A copy with another schema. */
    public LlmSettings withAnswer(@Nullable String schema) {
        return new LlmSettings(tools, approve, schema, tokens, turns, models, cost);
    }

    /** The settings of a task that this one submits to that executor. It cannot escape the approvals or the budget. */
    public LlmSettings inherited(boolean byModel) {
        return new LlmSettings(tools, approve, null,
                tokens == null && byModel ? (Long) DefaultBudget.PER_CONVERSATION : tokens,
                turns, models, cost);
    }

    /** Whether the task asks for an approval of that tool of an MCP server. */
    public boolean needsApproval(String server, String tool) {
        return approve.contains(server) || approve.contains(server + "." + tool);
    }

    /** What is wrong, with the field and the fix; null: nothing. */
    public @Nullable String problem() {
        return approve.stream()
                .filter(name -> !tools.contains(name.split("\\.", 2)[0]))
                .map(name -> "approve: '" + name + "' is not among the task's tools " + tools
                        + "; name one of them, or a tool of an MCP server as SERVER.TOOL")
                .findFirst()
                .orElse(null);
    }
}
