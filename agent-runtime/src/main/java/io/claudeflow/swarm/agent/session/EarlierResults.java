package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.executor.EarlierResult;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.agent.result.LongResults;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.JsonText;
import io.claudeflow.swarm.mesh.agent.v1.Input;
import io.claudeflow.swarm.mesh.agent.v1.Said;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Fetches the full results of the steps that this step depends on. Results too long for the ledger are read from the shared memory. Used on
 * one Vert.x context.
 *
 * @param requests reads results that did not fit into the assignment
 * @param kept    what earlier steps on this agent have read that way
 * @param patient whether it may wait for the shared memory
 */
record EarlierResults(StepRequests requests, KeptResults kept, LongResults results, BooleanSupplier patient,
        RunOutput output) {
    /** Limit for all results of one subtask, in bytes, because the agent holds them in memory. */
    private static final long MAX_BYTES = 8 << 20;

    /** Fails if a result that the step reads is not whole and unchanged. */
    Future<List<EarlierResult>> of(List<Input> inputs) {
        return Future.all(inputs.stream().map(this::one).toList())
                .map(all -> all.<Optional<EarlierResult>>list().stream().flatMap(Optional::stream).toList());
    }

    /** Empty if the result cannot be used. A program that reads it without the script naming it then finds nothing, instead of wrong data. */
    private Future<Optional<EarlierResult>> one(Input input) {
        return read(input).map(Optional::of).recover(cause -> {
            var sentence = String.valueOf(cause.getMessage());
            if (input.getRequired()) {
                return Future.failedFuture(new SwarmException(ErrorCode.INVALID, sentence, cause));
            }
            output.warn(input.getVariable() + " is not set, and has no file: " + sentence);
            return Future.succeededFuture(Optional.empty());
        });
    }

    private Future<EarlierResult> read(Input input) {
        if (!input.getFlaw().isEmpty()) {
            return Future.failedFuture(input.getFlaw());
        }
        if (input.getLeftOut() > MAX_BYTES) {
            return Future.failedFuture(flawed(input, "has " + input.getLeftOut()
                    + " bytes, and a step can be given 8 MiB; ask for shorter answers, or pass it as files in spec.artifacts"));
        }
        return input.getLeftOut() == 0
                ? one(input, input.getSaidList())
                : kept.of(requests.step(), input,
                        () -> requests.readResults(input.getFile()).compose(all -> one(input, all)));
    }

    private static SwarmException flawed(Input input, String flaw) {
        return new SwarmException(ErrorCode.INVALID,
                "the result of " + (input.getFile().isEmpty() ? "the candidate" : input.getFile()) + " " + flaw);
    }

    private Future<EarlierResult> one(Input input, List<Said> parts) {
        return Future.all(parts.stream().map(this::whole).toList()).map(all -> {
            List<InlineResult> said = all.list();
            for (var part : said) {
                if (part.truncated()) {
                    throw flawed(input, part.flaw());
                }
            }
            var texts = said.stream().map(InlineResult::value).toList();
            return new EarlierResult(input.getVariable(), input.getFile(),
                    input.getListed() ? JsonText.array(texts) : String.join("", texts),
                    IntStream.range(0, parts.size())
                            .filter(at -> parts.get(at).hasItem())
                            .mapToObj(at -> new EarlierResult.Item(parts.get(at).getItem(), texts.get(at),
                                    parts.get(at).getFailure()))
                            .toList());
        });
    }

    private Future<InlineResult> whole(Said said) {
        return said.getTruncated()
                ? results.whole(said.getText(), patient, output)
                : Future.succeededFuture(new InlineResult(said.getText(), false));
    }
}
