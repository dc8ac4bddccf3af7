package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.executor.EarlierResult;
import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.agent.result.LongResults;
import io.claudeflow.swarm.kit.text.JsonText;
import io.claudeflow.swarm.mesh.agent.v1.Input;
import io.claudeflow.swarm.mesh.agent.v1.Said;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Fetches the full results of the steps that this step depends on. Results too long for the ledger are read from the shared memory. Used on
 * one Vert.x context.
 *
 * @param pages   reads results that did not fit into the assignment
 * @param kept    what earlier steps on this agent have read that way
 * @param patient whether it may wait for the shared memory
 * @param say     writes to the step's log when a result is incomplete
 */
record EarlierResults(ResultPages pages, KeptResults kept, LongResults results, BooleanSupplier patient,
        Consumer<String> say) {
    /** Limit for all results of one subtask, in bytes, because the agent holds them in memory. */
    private static final long MOST = 8 << 20;

    Future<List<EarlierResult>> of(List<Input> inputs) {
        return Future.all(inputs.stream().map(this::one).toList())
                .map(all -> all.<Optional<EarlierResult>>list().stream().flatMap(Optional::stream).toList());
    }

    /** Empty when the result cannot be read; its variable then keeps the shortened text. */
    private Future<Optional<EarlierResult>> one(Input input) {
        if (input.getLeftOut() == 0) {
            return one(input, input.getSaidList()).map(Optional::of);
        }
        var read = input.getLeftOut() > MOST
                ? Future.<EarlierResult>failedFuture(
                        "it has " + input.getLeftOut() + " bytes, more than a step can be given;"
                                + " hand on what is long in the shared memory")
                : kept.of(pages.step(), input, () -> pages.read(input.getFile()).compose(all -> one(input, all)));
        return read.map(Optional::of).recover(cause -> {
            say.accept(input.getVariable() + " is cut, and has no file: " + cause.getMessage());
            return Future.succeededFuture(Optional.empty());
        });
    }

    private Future<EarlierResult> one(Input input, List<Said> parts) {
        return Future.all(parts.stream().map(this::whole).toList()).map(all -> {
            List<InlineResult> said = all.list();
            var texts = said.stream().map(InlineResult::value).toList();
            return new EarlierResult(input.getVariable(), input.getFile(),
                    input.getListed() ? JsonText.array(texts) : String.join("", texts),
                    said.stream().noneMatch(InlineResult::truncated));
        });
    }

    private Future<InlineResult> whole(Said said) {
        return said.getTruncated()
                ? results.whole(said.getText(), patient, say)
                : Future.succeededFuture(new InlineResult(said.getText(), false));
    }
}
