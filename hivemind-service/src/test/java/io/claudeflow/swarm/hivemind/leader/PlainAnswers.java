package io.claudeflow.swarm.hivemind.leader;

import io.claudeflow.swarm.hivemind.adapter.json.CanonicalAnswers;
import io.claudeflow.swarm.hivemind.port.AnswerFormat;
import io.claudeflow.swarm.voting.Question;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An answer format whose digests come from a given function. */
public record PlainAnswers(UnaryOperator<String> digests) implements AnswerFormat {
    @Override
    public String digest(String answer) {
        return digests.apply(answer);
    }

    @Override
    public String options(Question question) {
        return question.options().toString();
    }

    @Override
    public @Nullable List<String> elements(String answer) {
        return new CanonicalAnswers().elements(answer);
    }

    @Override
    public @Nullable String field(String answer, String path) {
        return new CanonicalAnswers().field(answer, path);
    }
}
