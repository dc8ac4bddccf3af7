package io.claudeflow.swarm.cli.task.submit;

/** The tokens that a job or a task from an assistant may spend if nobody has given a budget. Pure. */
final class DefaultBudget {
    private static final long PER_CANDIDATE = 1_000_000;
    private static final long PER_DOCUMENT = 50_000;
    private static final long PER_ROW = 5_000;

    private DefaultBudget() {}

    /** A task with few items or none gets as much as its candidates do. */
    static long of(int candidates, int items, boolean itemsAreFiles) {
        return Math.max(candidates * PER_CANDIDATE, items * (itemsAreFiles ? PER_DOCUMENT : PER_ROW));
    }
}
