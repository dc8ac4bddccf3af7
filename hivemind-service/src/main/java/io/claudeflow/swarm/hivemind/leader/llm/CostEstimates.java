package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import java.util.List;

/**
 * Decides how much of a limit on the cost a call reserves. While the budget has room for the worst case of all waiting calls, each reserves its worst
 * case. Otherwise a call reserves a multiple of the longest answer that its task has had from that model, and its answer is limited to that length. So
 * many calls run at once, and the budget holds even if all their answers become long. Amounts are in the budget's currency.
 */
final class CostEstimates {
    /** An answer is limited to a multiple of the longest one so far. A low one lets more calls run, and a high one cuts fewer answers. */
    private static final int MIN_HEADROOM = 2;
    private static final int MAX_HEADROOM = 4;
    private static final long MIN_LIMIT = 256;
    /** The gateway guesses a prompt's tokens from its bytes, so a call reserves this multiple of the guess. */
    private static final int RESERVE_FACTOR = 2;
    /** A call that runs alone needs room for this multiple of the guess. */
    private static final double LAST_FACTOR = 1.25;
    private static final int MAX_HISTORIES = 4_096;

    private final LruCache<List<String>, History> histories = new LruCache<>(MAX_HISTORIES);

    /** Whether a call fits into a budget. */
    sealed interface Fit {}

    /** @param outputLimit in tokens; 0: none */
    record Fits(double reserved, long outputLimit) implements Fit {}

    /** The call may fit when those in flight have ended. */
    record Waits() implements Fit {}

    /** The call would not fit even if it ran alone. */
    record TooDear(double cost) implements Fit {}

    /** The answered calls of one account and one model. */
    private static final class History {
        private long calls;
        private long outputs;
        private long longestOutput;
        private double quotedInputs;
        private double paidInputs;
        private double largestQuotedInput;
        private double largestPaidInput;
        /** Whether an answer has reached its limit, and neither its repetition nor a call without a limit has been answered since. */
        private boolean outgrown;
        /** Whether an answer has exceeded its limit without being cut off. */
        private boolean ignoresLimits;

        /** Corrects a quote by what earlier prompts have cost. That covers the model's tokenizer, its cache and the prices that a provider reports. */
        double input(double quoted) {
            // A fixed overhead on short prompts says nothing about a long one.
            return quotedInputs == 0
                    ? quoted
                    : Math.min(quoted * paidInputs / quotedInputs, Math.max(RESERVE_FACTOR * quoted, largestPaidInput));
        }

        /**
         * A longer prompt than all before may have a longer answer in proportion.
         *
         * @param share the tokens that each of the waiting calls can afford
         */
        long outputLimit(double quotedInput, long share) {
            double growth = largestQuotedInput == 0 ? 1 : Math.max(1, quotedInput / largestQuotedInput);
            long longest = (long) (growth * longestOutput);
            return Math.max(MIN_LIMIT, Math.clamp(share, MIN_HEADROOM * longest, MAX_HEADROOM * longest));
        }
    }

    private History history(ModelCalls.Request call) {
        var key = List.of(Account.of(call.step().taskUid()), call.quote().model());
        return histories.find(key).orElseGet(() -> histories.get(key, History::new));
    }

    private static double quotedInput(CallQuote quote) {
        return quote.cost() == null
                ? 0
                : Math.max(0, quote.cost().doubleValue() - quote.output().quoted() * quote.output().price());
    }

    /** @param outputLimit that of the call's grant */
    void learn(ModelCalls.Request call, long outputLimit, ModelCalls.End end) {
        // A call without output has broken off, and says nothing about the length of answers.
        if (end.cost() == null || end.usage().output() == 0) {
            return;
        }
        var history = history(call);
        long output = end.usage().output();
        double quoted = quotedInput(call.quote());
        double paid = Math.max(0, end.cost().doubleValue() - output * call.quote().output().price());
        history.calls++;
        history.outputs += output;
        history.longestOutput = Math.max(history.longestOutput, output);
        history.quotedInputs += quoted;
        history.paidInputs += paid;
        history.largestQuotedInput = Math.max(history.largestQuotedInput, quoted);
        history.largestPaidInput = Math.max(history.largestPaidInput, paid);
        boolean repeated = call.quote().output().wasCut();
        history.outgrown = outputLimit > 0 && (output >= outputLimit || history.outgrown && !repeated);
        history.ignoresLimits = outputLimit > 0 && output > outputLimit || history.ignoresLimits && !repeated;
    }

    /** What a call reserves if its answer has no limit. */
    double worstCase(ModelCalls.Request call) {
        return worstCase(call.quote(), history(call));
    }

    private static double worstCase(CallQuote quote, History history) {
        var output = quote.output();
        // Reserving the longest possible answer for each turn of a conversation would make candidates wait for each other.
        long tokens = output.leastLimit() > 0
                ? output.most()
                : Math.min(output.most(), Math.max(output.quoted(), RESERVE_FACTOR * history.longestOutput));
        return reservedInput(quote, history) + tokens * output.price();
    }

    private static double reservedInput(CallQuote quote, History history) {
        double quoted = quotedInput(quote);
        return Math.max(quoted, RESERVE_FACTOR * history.input(quoted));
    }

    /**
     * @param room what the call may cost beside the calls in flight
     * @param rivals how many calls of the account could start now, with this one
     * @param alone whether the account has no call in flight
     */
    Fit fit(ModelCalls.Request call, double room, long rivals, boolean alone) {
        var quote = call.quote();
        var output = quote.output();
        var history = history(call);
        double worst = worstCase(quote, history);
        boolean limitable = output.leastLimit() > 0 && !history.outgrown && !history.ignoresLimits;
        if (worst * rivals > room && limitable && (history.calls > 0 || rivals > 1)) {
            double input = reservedInput(quote, history);
            // Before the first answer, each call gets half of the room. Equal shares could cut off all answers, and waste the whole budget.
            long wanted = history.calls == 0
                    ? Math.max(output.quoted(), (long) ((room / 2 - input) / output.price()))
                    : history.outputLimit(quotedInput(quote), (long) ((room / rivals - input) / output.price()));
            long limit = Math.max(output.leastLimit(), wanted);
            double reserved = input + limit * output.price();
            if (reserved < worst && reserved <= room) {
                return new Fits(reserved, limit);
            }
        }
        if (worst <= room) {
            return new Fits(worst, 0);
        }
        return alone ? last(quote, history, room) : new Waits();
    }

    /** A call whose worst case exceeds the rest of the budget gets all of that rest. */
    private static Fit last(CallQuote quote, History history, double room) {
        var output = quote.output();
        double input = LAST_FACTOR * history.input(quotedInput(quote));
        long usual = Math.max(output.leastLimit(), history.calls == 0 ? 0 : history.outputs / history.calls);
        double cost = input + Math.min(output.most(), usual) * output.price();
        if (cost > room) {
            return new TooDear(cost);
        }
        double affordable = (room - input) / output.price();
        return new Fits(room, output.leastLimit() > 0 && affordable < output.most() ? (long) affordable : 0);
    }
}
