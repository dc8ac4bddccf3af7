package io.claudeflow.swarm.hivemind.port;

import io.claudeflow.swarm.voting.Question;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares answers, reads lists, and formats the options of a question. */
public interface AnswerFormat {
    /** Equal for answers with the same content in a different notation. Quick, no I/O, any thread. */
    String digest(String answer);

    /** The same for one field of JSON answers. An answer without that field is compared as a whole, as all are if it is null. */
    default String digest(String answer, @Nullable String field) {
        var value = field == null ? null : field(answer, field);
        return digest(value == null ? answer : value);
    }

    /** The value at a path such as {@code result.label}, a text without its quotes; null if the answer has none. */
    @Nullable
    String field(String answer, String path);

    /** The options of a question as JSON, {@code [{"name": "a", "content": "…"}]}, in one line. */
    String options(Question question);

    /** The elements of a JSON array, texts without their quotes; null if the answer is not one. */
    @Nullable
    List<String> elements(String answer);
}
