package io.claudeflow.swarm.taskjson.conversation;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gives their codes to the entries that releases up to 0.5.0 have stored with only a text. Never change a text here. Pure. */
final class ReleasedEntries {
    private static final Map<Entry.Notice.Cause, String> BEGINNINGS = Map.of( //
            Entry.Notice.Cause.CHECK_FAILED, "Your patch has failed the check, which ran in a fresh copy", //
            Entry.Notice.Cause.TEST_REQUESTED, "Your patch has passed the check, but it is not proven.", //
            Entry.Notice.Cause.TEST_WITHDRAWN, "Your changes since the request for a test have failed the check", //
            Entry.Notice.Cause.CALL_REPEATED, "You have made the same call three times, and it has failed", //
            Entry.Notice.Cause.REPETITION_STOPPED, "You have repeated a failing call too often.", //
            Entry.Notice.Cause.PICTURES_REFUSED, "The pictures could not be attached.");

    private ReleasedEntries() {}

    static Entry.Notice.@Nullable Cause cause(String notice) {
        return BEGINNINGS.entrySet()
                .stream()
                .filter(known -> notice.startsWith(known.getValue()))
                .map(Map.Entry::getKey)
                .findAny()
                .orElse(null);
    }

    static boolean saysUnsaved(String missing) {
        return missing.startsWith("the latest changes of its files, which could not be saved: ");
    }

    static boolean lacks(String output, Entry.Called.Loss loss) {
        return switch (loss) {
            case MIDDLE -> output.contains(" characters are left out ...]\n");
            case ALL -> output.equals("[This output was dropped to make room.]");
            case MEDIA -> output.contains("[content of the type ");
        };
    }
}
