package io.claudeflow.swarm.taskjson.conversation;

import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One entry of a conversation. This is a stored format. The field {@code call} is the index of a call in the last reply. */
public sealed interface Entry {
    /** The first entry. A conversation keeps its provider, its API and its prompts when another agent continues it. */
    record Prompt(ModelApi api, String system, String text, AgentModel.@Nullable Choice model) implements Entry {}

    /**
     * An answer of the model.
     *
     * @param raw what is sent back to the model, as it came, because providers sign their reasoning; null: it was cut off or empty
     * @param tokens the size of the context after it; 0: unknown
     * @param spent the spent share of the budget after it
     * @param prefix a hash of the tools and the messages before it; null: unknown
     * @param flaw null: it has none, or it was only cut off or empty
     */
    record Reply(@Nullable String raw, String text, List<Call> calls, long tokens, double spent,
            @Nullable String prefix, @Nullable Flaw flaw) implements Entry {
        public boolean has(Flaw.Kind kind) {
            return flaw != null && flaw.kind() == kind;
        }

        /** Whether the model has to be asked again. */
        public boolean incomplete() {
            return raw == null || has(Flaw.Kind.NO_TEXT);
        }
    }

    /** @param detail the provider's explanation, for the model; empty: none */
    record Flaw(Kind kind, String detail) {
        public enum Kind {
            /** The provider continues the turn when it gets it back. */
            PAUSED,
            /** It has neither text nor calls, but something else, such as a picture. */
            NO_TEXT,
            /** The provider could not parse what the model has written. */
            MALFORMED,
            /** The provider has not said whether the answer is complete. */
            NO_FINISH_REASON
        }
    }

    /** @param arguments JSON as the model wrote it, which may be invalid */
    record Call(String id, String tool, String arguments) {}

    /** The call waits for a person. */
    record Asked(int call, String pause) implements Entry {}

    /** The tool is about to run. If no later entry is about this call, it is unknown whether it has run. */
    record Calling(int call) implements Entry {}

    /** The call has submitted tasks, and waits for them. */
    record Awaiting(int call, String pause, List<String> tasks) implements Entry {}

    /** @param losses what the output lacks of the tool's result; null: nothing, or release 0.5.0 or earlier has stored it */
    record Called(int call, String output, boolean error, @Nullable List<Loss> losses) implements Entry {
        public enum Loss {
            /** The result was too long. */
            MIDDLE,
            /** The checkpoint had no room for it. */
            ALL,
            /** The result had content that is not text. */
            MEDIA
        }

        public boolean lacks(Loss loss) {
            return losses == null ? ReleasedEntries.lacks(output, loss) : losses.contains(loss);
        }
    }

    /**
     * A message of the swarm to the model.
     *
     * @param cause tells notices of one kind apart, because older releases cannot read a new kind; null: nothing depends on it
     */
    record Notice(Kind kind, String text, @Nullable Cause cause) implements Entry {
        public Notice {
            cause = cause == null && kind == Kind.CONTINUE ? ReleasedEntries.cause(text) : cause;
        }

        public Notice(Kind kind, String text) {
            this(kind, text, null);
        }

        public static Notice of(Cause cause, String text) {
            return new Notice(Kind.CONTINUE, text, cause);
        }

        public enum Cause {
            CHECK_FAILED,
            TEST_REQUESTED,
            TEST_WITHDRAWN,
            CALL_REPEATED,
            REPETITION_STOPPED,
            PICTURES_REFUSED,
            NO_FILE_CHANGED,
            CALL_AS_TEXT,
            CODE_DROPPED
        }

        public enum Kind {
            /** The last answer was cut off or empty, or had a call as text. */
            INCOMPLETE,
            /** The budget is nearly spent. */
            FINISH,
            /** The task was retried, or the check of the patch has failed. It ends a FINISH. */
            CONTINUE,
            /** The last answer does not fit the schema. */
            REPAIR,
            /** The next message of the user, in a task that continues this conversation. */
            FOLLOW_UP
        }
    }

    /** The output and the long arguments of tools in the entries before that index are no longer sent, because the context is full. */
    record Dropped(int before) implements Entry {}

    /**
     * The model's notes on one part of data that is too long for one request. The entries before it, except other parts, no longer count. With a
     * listing, it is an answer on a part of a long list instead, and the other entries stay.
     *
     * @param source a hash of the task's prompt and of all that data
     * @param from the first character or page of the part, from 0
     * @param to the first one after it
     * @param listing null: the notes are a text; else they are JSON, or empty. It is no entry of its own, because older releases cannot read one
     */
    record Part(String source, int from, int to, String label, String notes,
            @Nullable Listing listing) implements Entry {}

    /**
     * What a part adds to the lists of an answer.
     *
     * @param units the size of the next part
     * @param maxUnits the size of the largest part that a request takes
     * @param answerChars the length of the last answer that was cut off; 0: none was
     * @param elements how many different elements an answer had before it was cut off; 0 for other kinds than CUT
     */
    record Listing(Kind kind, int units, int maxUnits, int answerChars, int elements) {
        /** For a kind that no further part follows. */
        public static Listing of(Kind kind) {
            return new Listing(kind, 0, 0, 0, 0);
        }

        public enum Kind {
            /** The answer was cut off, and smaller parts follow. The notes have the fields that were complete. */
            CUT,
            /** The answer was cut off, and the next one continues it. The notes have what was complete. */
            BEGUN,
            /** The notes are the part's answer, or the end of it. */
            DONE,
            /** The notes have the fields on which the parts did not agree. */
            FIELDS,
            /** The notes answer a request for missing rows, and the positions count the suspected lines. */
            MISSING
        }
    }
}
