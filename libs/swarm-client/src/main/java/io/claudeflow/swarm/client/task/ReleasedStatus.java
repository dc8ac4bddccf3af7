package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.mesh.codes.TaskCodes;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decodes the sentences of the statuses and runs that releases up to 0.6.0 have stored without the fields of today. The status of a task that has ended
 * is not written again, so never change a text here. Pure.
 */
public final class ReleasedStatus {
    private static final Pattern REFUSED_KEY = Pattern
            .compile("the key in llm\\.secretRef|model ended with status 401");
    private static final Map<String, Pattern> CODES = Map.of(TaskCodes.KEY_REFUSED, REFUSED_KEY, //
            TaskCodes.CHECK_LACKS_DEPENDENCY, Pattern.compile("consensus\\.stopIfMissing is set$"), //
            TaskCodes.BUDGET_SPENT, Pattern.compile("the (task|swarm)'s budget of [^;]{1,80} is spent"));
    private static final Pattern FAILED_ITEMS = Pattern.compile("(?s)(\\d{1,9}) of \\d+ \\w+ failed \\(.*?\\); (.*)");
    private static final Pattern ITEMS_TO_CHECK = Pattern.compile("to check: (\\d{1,9}) of ");

    private ReleasedStatus() {}

    /** Returns the {@link TaskCodes} that the message of an ended task stands for. */
    static Stream<String> codes(String message) {
        return CODES.entrySet().stream().filter(code -> code.getValue().matcher(message).find()).map(Map.Entry::getKey);
    }

    static TaskStatus.Items items(String message, List<String> warnings) {
        var failed = FAILED_ITEMS.matcher(message);
        boolean hasFailed = failed.matches();
        var toCheck = warnings.stream().filter(warning -> itemsToCheck(warning) > 0).findFirst().orElse("");
        return new TaskStatus.Items(hasFailed ? Integer.parseInt(failed.group(1)) : 0, itemsToCheck(toCheck),
                hasFailed ? failed.group(2) : "", toCheck);
    }

    private static int itemsToCheck(String warning) {
        var count = ITEMS_TO_CHECK.matcher(warning);
        return count.lookingAt() ? Integer.parseInt(count.group(1)) : 0;
    }

    /** Whether the message of a candidate says that the provider has refused the key. */
    public static boolean saysKeyWasRefused(String message) {
        return REFUSED_KEY.matcher(message).find();
    }

    /** Returns the {@code spentBudget} of a run that has only this message, or an empty text if the task's own budget has not ended the run. */
    public static String spentBudget(String message) {
        if (!message.startsWith("the task's budget of ")) {
            return "";
        }
        return message.contains("budget.cost") ? "TaskCost" : message.contains("budget.tokens") ? "TaskTokens" : "";
    }

    /** Removes the pointer to the warnings from the message of a completed task. */
    public static String withoutPointerToWarnings(String message) {
        return message.replace("; see .status.warnings", "");
    }
}
