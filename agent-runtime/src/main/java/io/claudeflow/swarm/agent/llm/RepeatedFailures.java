package io.claudeflow.swarm.agent.llm;

import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.Entry.Notice.Cause;
import java.util.ArrayList;
import java.util.List;

/** Notices a model that makes the same failing calls again and again, as small models do until their turns run out. Pure. */
final class RepeatedFailures {
    /** After this many equal turns, the model gets {@link #ADVICE}. */
    static final int ADVICE_AFTER = 3;
    /** After this many, it gets {@link #STOP} and no tools. Its files are kept, because they may have the fix already. */
    static final int STOP_AFTER = 5;
    static final String ADVICE = "You have made the same call three times, and it has failed in the same way each time. Do something else.";
    static final String STOP = "You have repeated a failing call too often. Give your final answer now.";

    private RepeatedFailures() {}

    static Entry.Notice notice(int count) {
        return count < STOP_AFTER
                ? Entry.Notice.of(Cause.CALL_REPEATED, ADVICE)
                : Entry.Notice.of(Cause.REPETITION_STOPPED, STOP);
    }

    static boolean isOwn(Entry.Notice notice) {
        return notice.cause() == Cause.CALL_REPEATED || notice.cause() == Cause.REPETITION_STOPPED;
    }

    /** How many of the last turns have made the same calls, and got the same errors. Any other message of the swarm starts a new count. */
    static int count(List<Entry> entries) {
        List<String> last = null;
        var turn = new ArrayList<String>();
        int count = 0;
        for (var entry : entries.reversed()) {
            switch (entry) {
                case Entry.Called called when called.error() -> turn.add(called.output());
                case Entry.Reply reply when !turn.isEmpty() -> {
                    reply.calls().forEach(call -> turn.add(call.tool() + " " + call.arguments()));
                    if (last != null && !last.equals(turn)) {
                        return count;
                    }
                    last = List.copyOf(turn);
                    turn.clear();
                    count++;
                }
                case Entry.Called _,Entry.Reply _ -> {
                    return count;
                }
                case Entry.Notice notice when !isOwn(notice) -> {
                    return count;
                }
                default -> {
                    // The other entries say nothing about the outcome of a call.
                }
            }
        }
        return count;
    }
}
