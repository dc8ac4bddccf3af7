package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.OutputLimits;
import io.claudeflow.swarm.mesh.agent.PatchReview;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The step in which a model decides whether a patch that fails its check is progress. {@link Progress} says when there is one. */
final class ProgressReview {
    private static final String PROMPT = """
            Review the patch below. It is unfinished: the user's check still fails with it. Decide whether the next model should go on from this \
            patch, or from the earlier files. You get the check's output for both.
            The number of findings does not decide it. A checker that stops early, for example at a syntax error, a failed import or a crash, \
            reports few findings and hides the rest. On the other hand, one correct change may remove findings from many files.
            Object if the output with the patch shows that the checker has stopped early, if the patch hides findings or removes code instead \
            of correcting it, or if the earlier files were closer to passing. Do not object because findings are left or new.
            Give your reason in one or two sentences. Then set objects to true if you object.""";
    private static final String SCHEMA = """
            {"type":"object","properties":{"reason":{"type":"string"},"objects":{"type":"boolean"}},\
            "required":["reason","objects"],"additionalProperties":false}""";

    /** This is not {@link PatchReview#CUT}, at which the agent would read the whole patch in pieces. The two outputs decide this review. */
    private static final String SHORTENED = "\n[The patch is shortened.]";

    private ProgressReview() {}

    /** The spec of that review. Empty: the patch has passed its check, so the review is an ordinary one. */
    static Optional<TaskSpec> specAt(Task task, String review) {
        var path = review.replace(StepKey.REVIEW, StepKey.CANDIDATE);
        return Optional.ofNullable(task.step(path)).flatMap(step -> Progress.attempt(task, step)).map(attempt -> {
            var candidate = Objects.requireNonNull(task.step(path));
            var earlier = Progress.beforeLastRound(task, candidate)
                    .map(Progress.Attempt::handOver)
                    .or(() -> Progress.handedOn(task, path))
                    .map(Progress.HandOver::checkResult)
                    .orElse(Objects.toString(VoteSteps.baselineOutput(task), ""));
            var patch = Objects.requireNonNull(candidate.finalOutput());
            var spec = task.spec().at(review);
            return spec.toBuilder()
                    .script(PROMPT)
                    .parameters(Map.of("check of the earlier files", earlier, "check with the patch",
                            attempt.round().checkResult(), "doubt",
                            attempt.isBelieved()
                                    ? "the patch has more findings than the earlier files"
                                    : attempt.round().doubt(),
                            PatchReview.PATCH,
                            patch.patch() + (patch.patchBytes() > OutputLimits.MAX_PATCH_CHARS
                                    ? SHORTENED
                                    : "")))
                    .llm(spec.llm().withAnswer(SCHEMA))
                    .build();
        });
    }
}
