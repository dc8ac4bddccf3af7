package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import java.util.List;
import java.util.regex.Pattern;

/** Decides whether a provider's response is a reply of the model. Only a finish reason that is known to be good ends an answer. */
public final class Replies {
    private static final int MAX_MESSAGE_CHARS = 500;
    /** Servers without a parser for the model's reasoning leave it in the text. Some templates put the opening tag into the prompt. */
    private static final Pattern REASONING = Pattern
            .compile("\\A\\s*<(think|thought)>.*?(</\\1>|\\z)|\\A(?!.*<think>).*?\\n</think>\\n", Pattern.DOTALL);

    private Replies() {}

    /** Throws NoAnswerException if the model has refused, and a SwarmException if another attempt may succeed. */
    static Entry.Reply read(Dialect dialect, Model.Answer answer, String prefix) {
        if (JsonValues.isBudgetSpent(answer.status(), answer.body())) {
            throw new SwarmException(GatewayProtocol.BUDGET_SPENT, JsonValues.errorMessage(answer.body()));
        }
        var parsed = dialect.read(JsonValues.parse(answer.body()).orElse(MissingNode.getInstance()));
        var finish = ProviderQuirks.Finish.of(parsed.reason());
        if (finish == ProviderQuirks.Finish.REFUSED || !parsed.refusal().isBlank()) {
            throw new NoAnswerException("the provider has refused to answer: "
                    + shortened(parsed.refusal().isBlank() ? parsed.reason() : parsed.refusal()));
        }
        if (answer.status() != 200 || parsed.raw().isMissingNode()) {
            throw new SwarmException(GatewayProtocol.UPSTREAM_FAILED,
                    "the call of the model ended with status " + answer.status() + ": " + explain(answer));
        }
        if (finish == ProviderQuirks.Finish.FAILED) {
            throw new SwarmException(GatewayProtocol.UPSTREAM_FAILED,
                    "the answer may be incomplete, because the provider gave "
                            + (parsed.reason().isEmpty()
                                    ? "no finish reason"
                                    : "the finish reason " + shortened(parsed.reason())));
        }
        var text = REASONING.matcher(parsed.text()).replaceFirst("");
        boolean usable = finish == ProviderQuirks.Finish.COMPLETE && (!text.isBlank() || !parsed.calls().isEmpty());
        return new Entry.Reply(usable ? parsed.raw().toString() : null, text, usable ? parsed.calls() : List.of(),
                parsed.tokens(), answer.spent(), prefix);
    }

    /** The provider's error, and what to change. A web page with the status 200 is what a wrong path often gives. */
    public static String explain(Model.Answer answer) {
        var refusal = answer.status() == 200
                ? ProviderQuirks.Refusal.PATH
                : ProviderQuirks.Refusal.of(answer.status(), answer.body());
        return refusal.explain(shortened(JsonValues.errorMessage(answer.body())));
    }

    private static String shortened(String text) {
        return text.length() <= MAX_MESSAGE_CHARS ? text : text.substring(0, MAX_MESSAGE_CHARS) + "…";
    }
}
