package io.claudeflow.swarm.mesh.llm;

/** The tokens that a task with a prompt may spend if it has no limit on its tokens or its cost. The jobs and the hive-mind both use it. Pure. */
public final class DefaultBudget {
    /** What a candidate, a subtask without items, or a single prompt may spend. */
    public static final long PER_CONVERSATION = 1_000_000;
    /** An item is sent again if its answer has to be repaired, and a long one is followed by the notes on it. */
    private static final int READINGS = 3;
    /** A list may be three times as long as its document, and reading it in parts takes up to 2.5 times the tokens of both. */
    private static final int READINGS_FOR_A_LIST = 10;
    /** A longer item counts only this much, so that a log or a database that got into the folder does not lift the limit. */
    private static final long MAX_ITEM_TOKENS = 500_000;

    /** The kinds of items, each with the tokens that it adds at least. */
    public enum Item {
        ROW(5_000),
        DOCUMENT(50_000),
        /** Each call of a tool sends the whole conversation again. */
        WITH_TOOLS(200_000);

        private final long leastTokens;

        Item(long leastTokens) {
            this.leastTokens = leastTokens;
        }

        /** Returns the kind of a task's items. */
        public static Item of(boolean isFile, boolean hasTools) {
            return hasTools ? WITH_TOOLS : isFile ? DOCUMENT : ROW;
        }

        /**
         * Returns what one such item adds to the budget.
         *
         * @param question the tokens of the prompt and of the answer's schema
         * @param content the tokens of the item; 0 if they are not known
         */
        public long tokens(long question, long content, boolean answerHasList) {
            return Math.max(leastTokens, READINGS * question
                    + (answerHasList ? READINGS_FOR_A_LIST : READINGS) * Math.min(MAX_ITEM_TOKENS, content));
        }
    }

    private DefaultBudget() {}

    /**
     * Returns the budget of a task. One with few items or none gets as much as its conversations do.
     *
     * @param forItems the sum of {@link Item#tokens} over its items
     */
    public static long of(int conversations, long forItems) {
        long step = Item.ROW.leastTokens;
        return Math.max(Math.max(1, conversations) * PER_CONVERSATION, Math.ceilDiv(forItems, step) * step);
    }
}
