package io.claudeflow.swarm.mesh.codes;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognises the sentences that releases up to 0.5.0 have stored or sent without a code. Never change a text here. The sentences of today are written
 * elsewhere and come with a code, so they may be reworded. Only the public markers are still written, because those releases parse them. Pure.
 */
public final class ReleasedTexts {
    /** Stands before the exit code in an agent's message on a failed script. The ledger's state depends on it. */
    public static final String EXIT_CODE_MARKER = "exit code ";
    /** Separates the message of a task's work from that of its onExit. The ledger's state depends on it. */
    public static final String ON_EXIT_MARKER = ", but onExit failed: ";
    /** Begins the result of a delegated task that has changed files. */
    public static final String DROPPED_EDITS_MARKER = "[This agent has changed only its own copy of these files, so make the changes yourself if you need them: ";
    /** The format of the line in an agent's log that replaces lines which came too fast. It takes their number and the rate. */
    public static final String LOG_GAP_MARKER = "… %s lines left out: at most %s a second are shown";
    /** The format of the end of a failed check's report. By it, an agent knows whether a stored conversation has that report. It takes the attempt. */
    public static final String CHECK_ATTEMPT_MARKER = "\n(This was attempt %s of the check.)";

    /** Ends the message of a SwarmTask that those releases have completed with warnings. */
    public static final String SEE_WARNINGS = "; see .status.warnings";

    // Lists of jobs take their figures from these three, in the tasks of today too. A test runs real jobs to keep both sides alike.
    private static final Pattern FAILED_ITEMS = Pattern.compile("(\\d{1,9}) of \\d+ \\w+ failed \\(");
    private static final Pattern ITEMS_TO_CHECK = Pattern.compile("to check: (\\d{1,9}) of ");
    private static final Pattern SPENT_BUDGET = Pattern.compile("the (task|swarm)'s budget of [^;]{1,80} is spent");

    private static final String WAIT = "waits for the swarm's ";
    private static final Map<String, Pattern> TASK_CODES = Map.of( //
            TaskCodes.AGENTS_BUSY, Pattern.compile("are busy, "), //
            TaskCodes.WAITING_FOR_SERVICE, Pattern.compile(WAIT), //
            TaskCodes.KEY_REFUSED, Pattern.compile("the key in llm\\.secretRef|model ended with status 401"), //
            TaskCodes.CHECK_LACKS_DEPENDENCY, Pattern.compile("consensus\\.stopIfMissing is set$"), //
            TaskCodes.PULL_REQUEST_CONFLICTS, Pattern.compile("conflicts with its base"));
    private static final Pattern CUT_PROMPT = Pattern
            .compile("the model got \\d+ % of its prompt|the parameters and earlier results in the prompt are cut");
    private static final Pattern UNREAD_ITEM = Pattern
            .compile("^the model got (only text, because|\\d+ % of its prompt)|^the server has counted far fewer");

    private ReleasedTexts() {}

    /** Returns the {@link TaskCodes} that a task has reported, together with those that its message or warning stands for. */
    public static Set<String> taskCodes(Collection<String> reported, String text) {
        var codes = new HashSet<>(reported);
        TASK_CODES.entrySet()
                .stream()
                .filter(code -> code.getValue().matcher(text).find())
                .forEach(code -> codes.add(code.getKey()));
        return codes;
    }

    public static boolean saysWaitingForService(String progressMessage) {
        return progressMessage.startsWith(WAIT);
    }

    /** Whether a warning that an earlier release has kept with an answer says that the model did not get a part of its item. */
    public static boolean saysItemWasNotRead(String keptWarning) {
        return UNREAD_ITEM.matcher(keptWarning).find();
    }

    public static boolean saysAgentIsDraining(String rejection) {
        return rejection.contains("draining");
    }

    public static boolean saysSwarmWasRestored(String cancellation) {
        return cancellation.startsWith("the swarm was restored from a backup");
    }

    /** Whether it is about the tokens or the cost of a task. */
    public static boolean saysTaskBudgetIsSpent(String problem) {
        return problem.startsWith("the task's budget of ")
                && (problem.contains("budget.cost") || problem.contains("budget.tokens"));
    }

    public static boolean saysSwarmBudgetIsSpent(String problem) {
        return problem.startsWith("the swarm's budget of ");
    }

    public static boolean saysBudgetIsSpent(String message) {
        return SPENT_BUDGET.matcher(message).find();
    }

    /** How many items have failed according to the message of a task with items; 0 for any other message. */
    public static int failedItems(String message) {
        return leadingNumber(FAILED_ITEMS, message);
    }

    /** How many items are to check according to a task's warning; 0 for any other warning. */
    public static int itemsToCheck(String warning) {
        return leadingNumber(ITEMS_TO_CHECK, warning);
    }

    private static int leadingNumber(Pattern pattern, String text) {
        var found = pattern.matcher(text);
        return found.lookingAt() ? Integer.parseInt(found.group(1)) : 0;
    }

    public static boolean saysPromptWasCut(String warning) {
        return CUT_PROMPT.matcher(warning).lookingAt();
    }

    public static boolean saysFindingWasRepeated(String reasonOfReview) {
        return reasonOfReview.equals("found the same");
    }
}
