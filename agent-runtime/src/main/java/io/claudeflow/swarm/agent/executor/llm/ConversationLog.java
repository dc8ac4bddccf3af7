package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.kit.text.ShortText;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.Transcript;
import java.util.List;
import java.util.StringTokenizer;
import java.util.stream.Collectors;

/** Follows the entries of one attempt of a conversation, and reports the new ones in the step's log and progress. One thread. */
final class ConversationLog {
    private static final int LOGGED_CHARS = 300;
    private static final String WHITE_SPACE = " \t\n\013\f\r";

    private final StepRequest request;
    private final StepListener listener;
    private final boolean quiet;
    private final Transcript transcript = new Transcript();
    private int turn;
    private boolean advanced;
    private boolean sawMasked;

    /** @param quiet whether an answer is no progress, because the step's result follows it */
    ConversationLog(StepRequest request, StepListener listener, boolean quiet) {
        this.request = request;
        this.listener = listener;
        this.quiet = quiet;
    }

    /** Begins anew with the entries that are stored already. */
    void resume(List<Entry> entries) {
        turn = 0;
        entries.forEach(this::follow);
    }

    private List<Transcript.Line> follow(Entry entry) {
        turn += entry instanceof Entry.Reply ? 1 : 0;
        sawMasked |= entry instanceof Entry.Called called && called.output().contains(SecretMask.STARS)
                || entry instanceof Entry.Prompt prompt && prompt.text().contains(SecretMask.STARS);
        return transcript.lines(entry);
    }

    void report(Entry entry) {
        advanced = true;
        listener.lines(follow(entry).stream()
                .map(line -> line.speaker() + ": " + beginning(request.mask().on(line.text())))
                .toList());
        if (entry instanceof Entry.Reply reply && !(quiet && reply.calls().isEmpty())) {
            listener.progress(-1, "turn " + turn
                    + reply.calls()
                            .stream()
                            .map(Entry.Call::tool)
                            .distinct()
                            .collect(Collectors.joining(", ", reply.calls().isEmpty() ? "" : ": ", "")));
        }
    }

    /** The first words on one line. The rest of a long document is not looked at. */
    private static String beginning(String text) {
        var line = new StringBuilder();
        var words = new StringTokenizer(text, WHITE_SPACE);
        while (line.length() <= 2 * LOGGED_CHARS && words.hasMoreTokens()) {
            line.append(line.isEmpty() ? "" : " ").append(words.nextToken());
        }
        return ShortText.of(line.toString(), LOGGED_CHARS);
    }

    /** Whether this attempt has added an entry. */
    boolean hasAdvanced() {
        return advanced;
    }

    /** Whether an entry has shown the model text that may be masked, which it may then repeat in its answer. */
    boolean sawMasked() {
        return sawMasked;
    }
}
