package io.claudeflow.swarm.mesh.agent;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.Sha256;
import java.util.Locale;

/**
 * The output of one attempt of a step. This is a stored format: the header as one line of JSON, and then the text.
 *
 * @param text whole lines, each with its line end
 */
public record AttemptLog(Header header, String text) {
    public static final int FORMAT = 1;
    /** With the header, it fits into one entry of the shared memory. */
    public static final int MAX_TEXT_BYTES = (1 << 20) - (4 << 10);

    private static final String SUBMITTED = "by-";
    private static final int HASH_DIGITS = 16;

    /**
     * @param label the subtask's name, and after a slash the item; empty for other steps
     * @param ended false: the attempt still ran when this was written
     * @param skippedLines how many lines before the text did not fit
     */
    public record Header(int format, String agent, String label, boolean ended, long skippedLines) {}

    public String write() {
        return Json.write(header) + "\n" + text;
    }

    /** Throws IllegalArgumentException. */
    public static AttemptLog parse(String stored) {
        int text = stored.indexOf('\n') + 1;
        var header = Json.read(stored.substring(0, text), Header.class);
        if (header.format() != FORMAT) {
            throw new IllegalArgumentException(
                    "it has the format " + header.format() + ", and this release reads " + FORMAT);
        }
        return new AttemptLog(header, stored.substring(text));
    }

    /** The UID under which a task's data is stored. The data of a task that a script has submitted lies with that of its first ancestor. */
    public static String owner(String taskUid) {
        return taskUid.split("/", 2)[0];
    }

    /** The name of a step among the logs of its {@link #owner}. */
    public static String step(String taskUid, String path) {
        return prefix(taskUid) + (path.isEmpty() ? "task" : path.replace('/', '.').toLowerCase(Locale.ROOT));
    }

    /** Whether the step with that name belongs to this task, and not to another one of the same owner. */
    public static boolean belongsTo(String taskUid, String step) {
        return taskUid.contains("/") ? step.startsWith(prefix(taskUid)) : !step.startsWith(SUBMITTED);
    }

    private static String prefix(String taskUid) {
        return taskUid.contains("/") ? SUBMITTED + Sha256.hex(taskUid).substring(0, HASH_DIGITS) + "." : "";
    }
}
