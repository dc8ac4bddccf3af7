package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.ShortText;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides whether a provider's response is a reply of the model. A finish reason that is not known to be good fails the call. */
public final class Replies {
    private static final int MAX_MESSAGE_CHARS = 500;
    /** Servers without a parser for the model's reasoning leave it in the text. Some templates put the opening tag into the prompt. */
    private static final Pattern REASONING = Pattern
            .compile("\\A\\s*<(think|thought)>.*?(</\\1>|\\z)|\\A(?!.*<think>).*?\\n</think>\\n", Pattern.DOTALL);

    private Replies() {}

    public static boolean refusesKey(Model.Answer answer) {
        return answer.status() != 200 && refusal(answer)
                .filter(refusal -> refusal == ProviderQuirks.Refusal.KEY
                        || refusal == ProviderQuirks.Refusal.PERMISSION)
                .isPresent();
    }

    /**
     * Throws NoAnswerException if the model has refused or the quota is spent, and a SwarmException if another attempt may succeed.
     *
     * @param prefix see {@link Entry.Reply#prefix}
     */
    public static Entry.Reply read(ModelApi api, Model.Answer answer, String prefix) {
        if (JsonValues.isBudgetSpent(answer.status(), answer.body())) {
            throw new SwarmException(GatewayProtocol.BUDGET_SPENT, JsonValues.errorMessage(answer.body()));
        }
        var json = JsonValues.parse(answer.body()).orElse(MissingNode.getInstance());
        var refusal = refusal(answer).orElse(null);
        if (refusal == ProviderQuirks.Refusal.MALFORMED) {
            return malformed(json.findPath("failed_generation").asText(""), JsonValues.errorMessage(answer.body()), 0,
                    answer, prefix);
        }
        if (refusal == ProviderQuirks.Refusal.QUOTA || refusal == ProviderQuirks.Refusal.FLEX) {
            throw NoAnswerException.untilCorrected("the provider refuses the calls of this task: " + explain(answer));
        }
        var dialect = Dialect.of(api);
        var parsed = dialect.read(json, prefix);
        var finish = ProviderQuirks.Finish.of(parsed.reason());
        if (finish == ProviderQuirks.Finish.REFUSED || !parsed.refusal().isBlank()) {
            throw new NoAnswerException("the provider has refused to answer: "
                    + shortened(parsed.refusal().isBlank() ? parsed.reason() : parsed.refusal()));
        }
        if (finish == ProviderQuirks.Finish.MALFORMED) {
            return malformed(parsed.text(), parsed.reason(), parsed.tokens(), answer, prefix);
        }
        if (answer.status() != 200 || parsed.raw().isMissingNode()) {
            throw new SwarmException(GatewayProtocol.UPSTREAM_FAILED,
                    "the call of the model ended with status " + answer.status() + ": " + explain(answer));
        }
        if (finish == ProviderQuirks.Finish.FAILED) {
            throw new SwarmException(GatewayProtocol.UPSTREAM_FAILED,
                    "the answer may be incomplete, because the provider gave the finish reason "
                            + shortened(parsed.reason()));
        }
        var text = parsed.text().contains("<") ? REASONING.matcher(parsed.text()).replaceFirst("") : parsed.text();
        boolean speaks = !text.isBlank() || !parsed.calls().isEmpty();
        if (finish == ProviderQuirks.Finish.CUT || !speaks && !dialect.hasOtherContent(parsed.raw())) {
            return new Entry.Reply(null, text, List.of(), parsed.tokens(), answer.spent(), prefix, null);
        }
        return new Entry.Reply(parsed.raw().toString(), text, parsed.calls(), parsed.tokens(), answer.spent(), prefix,
                flaw(finish, speaks));
    }

    private static Entry.@Nullable Flaw flaw(ProviderQuirks.Finish finish, boolean speaks) {
        if (finish == ProviderQuirks.Finish.PAUSED) {
            return new Entry.Flaw(Entry.Flaw.Kind.PAUSED, "");
        }
        if (!speaks) {
            return new Entry.Flaw(Entry.Flaw.Kind.NO_TEXT, "");
        }
        return finish == ProviderQuirks.Finish.UNSTATED ? new Entry.Flaw(Entry.Flaw.Kind.NO_FINISH_REASON, "") : null;
    }

    private static Entry.Reply malformed(String written, String problem, long tokens, Model.Answer answer,
            String prefix) {
        return new Entry.Reply(null, shortened(written), List.of(), tokens, answer.spent(), prefix,
                new Entry.Flaw(Entry.Flaw.Kind.MALFORMED, shortened(problem)));
    }

    /** What the model is told after an {@link Entry.Reply#incomplete} reply. A briefer answer that fits a schema would lack some of its data. */
    static String correction(Entry.Reply reply, boolean hasSchema) {
        var flaw = reply.flaw();
        if (flaw != null && flaw.kind() == Entry.Flaw.Kind.MALFORMED) {
            return "Your last answer could not be parsed, so no tool has run: " + flaw.detail()
                    + (reply.text().isBlank() ? "" : "\nYou wrote: " + reply.text()) + "\nCorrect it, and try again.";
        }
        return reply.has(Entry.Flaw.Kind.NO_TEXT)
                ? "Your last answer had no text. Only text reaches the user, so answer in words."
                : "Your last answer was empty or cut off. Answer again, " + (hasSchema
                        ? "with nothing but the JSON on one line, and leave nothing out."
                        : "and be brief.");
    }

    /** What the user is told after that many incomplete replies in a row. */
    static String failure(Entry.Reply last, int count) {
        var flaw = last.flaw();
        var times = count + " times in a row";
        if (flaw != null && flaw.kind() == Entry.Flaw.Kind.MALFORMED) {
            return ProviderQuirks.Refusal.MALFORMED
                    .explain("the provider could not parse the model's answer " + times + ": " + flaw.detail());
        }
        return last.has(Entry.Flaw.Kind.NO_TEXT)
                ? "the model's answer had no text " + times + "; remove the provider's own tools from llm.options"
                : "the model's answer was empty or cut off " + times
                        + "; raise its limit of tokens or lower its effort in llm.options, or raise its context";
    }

    /** Why the provider has not served a request; empty if it has, or if the swarm's own budget is spent. */
    public static Optional<ProviderQuirks.Refusal> refusal(Model.Answer answer) {
        return answer.status() == 200 || JsonValues.isBudgetSpent(answer.status(), answer.body())
                ? Optional.empty()
                : Optional.of(ProviderQuirks.Refusal.of(answer.status(), answer.body()));
    }

    /** The provider's error, and what to change. A web page with the status 200 is what a wrong path often gives. */
    public static String explain(Model.Answer answer) {
        var refusal = answer.status() == 200
                ? ProviderQuirks.Refusal.PATH
                : ProviderQuirks.Refusal.of(answer.status(), answer.body());
        return refusal.explain(shortened(JsonValues.errorMessage(answer.body())));
    }

    private static String shortened(String text) {
        return ShortText.of(text, MAX_MESSAGE_CHARS);
    }
}
