package io.claudeflow.swarm.hivemind.leader.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random tables under a limit of $1.00, with a provider that keeps to the limits on answers. A failure names its seed. */
class CostLimitSim extends PromptFixture {
    private static final double INPUT_PRICE = 3e-6;
    private static final double OUTPUT_PRICE = 15e-6;
    private static final int LONGEST_ANSWER = 32_000;
    private static final int CONVERSATIONS = 320;

    private long ids;

    /** @param guess the tokens of its prompt as the gateway guesses them */
    private record Item(long guess, long input, long output) {}

    private record Call(Item item, ModelCalls.Grant grant) {}

    private record Outcome(double cost, int answered, int mostAtOnce, int cut) {}

    static LongStream seeds() {
        return LongStream.range(0, Integer.getInteger("sim.runs", 5 * Integer.getInteger("sim.seeds", 6)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLimitHoldsWhenDocumentsOrAnswersSuddenlyBecomeLong(long seed) {
        var random = new Random(seed);
        var items = new ArrayList<Item>();
        // Each stretch has its own lengths, of up to 60,000 tokens for prompts and 32,000 for answers. The first one has short ones.
        for (int stretch = 0; stretch < 4; stretch++) {
            double guess = 200 * Math.pow(300, stretch == 0 || random.nextBoolean() ? 0 : random.nextDouble());
            double output = 20 * Math.pow(1_600, stretch == 0 || random.nextBoolean() ? 0 : random.nextDouble());
            for (int left = random.nextInt(1, 200); left > 0; left--) {
                long guessed = (long) (guess * random.nextDouble(0.5, 1));
                items.add(new Item(guessed, (long) (guessed * random.nextDouble(0.9, 1.2)),
                        (long) (output * random.nextDouble(0.5, 1))));
            }
        }

        var outcome = run(items, random);

        assertTrue(outcome.cost() <= 1.05, () -> "seed " + seed + ": " + outcome);
        assertTrue(outcome.answered() == items.size() || outcome.cost() > 0.5, () -> "seed " + seed + ": " + outcome);
    }

    @Test
    void shortAnswersRunManyAtOnceAndNoneIsCut() {
        var outcome = run(Collections.nCopies(400, new Item(300, 300, 50)), new Random(1));

        assertEquals(List.of(400, 0), List.of(outcome.answered(), outcome.cut()));
        assertTrue(outcome.mostAtOnce() >= 100, outcome::toString);
    }

    @Test
    void longerAnswersStillRunSeveralAtOnce() {
        var outcome = run(Collections.nCopies(40, new Item(300, 300, 1_000)), new Random(1));

        assertEquals(List.of(40, 0), List.of(outcome.answered(), outcome.cut()));
        assertTrue(outcome.mostAtOnce() >= 16, outcome::toString);
    }

    private Outcome run(List<Item> items, Random random) {
        var spec = TaskSpec.builder()
                .executor("llm")
                .script("Why?")
                .llm(LlmSettings.NONE.with(new TaskBudget(null, null, BigDecimal.ONE)))
                .build();
        ask(Fixtures.submitTask("t", TaskOrigin.CLIENT, "ns", "why", "", 1, spec, "")).await();
        var unbegun = new ArrayDeque<>(items);
        var inFlight = new ArrayList<Call>();
        while (ids < CONVERSATIONS && !unbegun.isEmpty()) {
            ask(unbegun.remove(), CallQuote.Output.LOWEST_LIMIT, inFlight);
        }
        var outcome = new Outcome(0, 0, 0, 0);
        while (!inFlight.isEmpty()) {
            int atOnce = inFlight.size();
            var call = inFlight.remove(random.nextInt(atOnce));
            long limit = call.grant().outputLimit();
            boolean cut = limit > 0 && call.item().output() >= limit;
            long output = cut ? limit : call.item().output();
            double cost = call.item().input() * INPUT_PRICE + output * OUTPUT_PRICE;
            gateway.end(
                    new ModelCalls.End(call.grant().id(), "t", "", new TokenUsage(1, call.item().input(), 0, output),
                            0, "m", BigDecimal.valueOf(cost), false, CostBasis.EXACT_DOLLARS));
            outcome = new Outcome(outcome.cost() + cost, outcome.answered() + (cut ? 0 : 1),
                    Math.max(outcome.mostAtOnce(), atOnce), outcome.cut() + (cut ? 1 : 0));
            if (cut) {
                ask(call.item(), 2 * limit, inFlight);
            } else if (!unbegun.isEmpty()) {
                ask(unbegun.remove(), CallQuote.Output.LOWEST_LIMIT, inFlight);
            }
        }
        return outcome;
    }

    /** A call that was cut keeps its place at the front. */
    private void ask(Item item, long leastLimit, List<Call> inFlight) {
        var output = new CallQuote.Output(4_096, LONGEST_ANSWER, leastLimit, OUTPUT_PRICE);
        var quote = new CallQuote("m", BigDecimal.valueOf(item.guess() * INPUT_PRICE + 4_096 * OUTPUT_PRICE),
                CostBasis.DOLLARS, output);
        ids++;
        var _ = gateway
                .ask(new ModelCalls.Request(ids, new StepKey("t", "", 1), "c-coder-a", "p", output.wasCut() ? 0 : ids,
                        Duration.ZERO, item.guess(), 0, quote))
                .onSuccess(grant -> inFlight.add(new Call(item, grant)));
    }
}
