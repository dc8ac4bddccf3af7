package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.hivemind.DivisionPlan;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The steps that divide a wide failure: a coordinator, the parts that run side by side, and the first candidate, which only merges the parts. */
public final class Division {
    /** The path of the candidate whose patch is the merged parts. */
    public static final String MERGE = StepKey.CANDIDATE + 0;
    /** The traceback of one failed test may well name five files, so a wide failure needs more. */
    private static final int MIN_FILES = 6;
    private static final int MIN_FINDINGS = 12;
    private static final int MAX_FILES_BYTES = 200;
    private static final int MAX_SUMMARIES_BYTES = 8 << 10;

    private Division() {}

    /** Empty: the failure is not divided, or the coordinator has not answered yet. */
    public static List<DivisionPlan.Part> parts(Task task) {
        return DivisionPlan.parse(storedPlan(task)).parts();
    }

    public static boolean isDivided(Task task) {
        return !storedPlan(task).isEmpty();
    }

    private static String storedPlan(Task task) {
        var coordinator = task.step(StepKey.COORDINATOR);
        var end = coordinator == null || !coordinator.hasCompleted() ? null : coordinator.end();
        return end == null ? "" : end.message();
    }

    /** Whether that step is the candidate that merges the parts, and calls no model. */
    public static boolean isMerge(Task task, String path) {
        return path.equals(MERGE) && isDivided(task);
    }

    /** How many candidates come before the first one that has a model. */
    static int merges(Task task) {
        return isDivided(task) ? 1 : 0;
    }

    /** The findings of the check on the unchanged inputs. */
    static Optional<Findings> findings(Task task) {
        return Optional.ofNullable(VoteSteps.current(task, StepKey.BASELINE))
                .map(Step::finalOutput)
                .map(output -> output.findings());
    }

    /** Reads the coordinator's answer, and returns the plan in its stored form. */
    public static String plan(Task task, String answer) {
        return findings(task).map(found -> DivisionPlan.of(answer, found, PatchSettings.mostParts(task)))
                .orElse(DivisionPlan.NONE)
                .stored();
    }

    /**
     * The steps that have to begin before the first candidate can. Call it when the baseline or the coordinator has ended. After a retry, the
     * plan and the completed parts are still there, and do not run again.
     */
    static List<String> missingSteps(Task task) {
        if (VoteSteps.current(task, StepKey.COORDINATOR) == null) {
            return needsCoordinator(task) ? List.of(StepKey.COORDINATOR) : List.of();
        }
        return parts(task).stream()
                .map(DivisionPlan.Part::path)
                .filter(path -> VoteSteps.current(task, path) == null)
                .toList();
    }

    /** A follow-up continues a conversation, and so does a retry whose candidates have begun. Neither is divided. Nor is a task with a schema,
     * because the merge has no model that could give the answer. */
    private static boolean needsCoordinator(Task task) {
        return PatchSettings.takesTurns(task) && task.spec().usesLlm() && PatchSettings.mostParts(task) > 1
                && task.spec().llm().answer() == null && task.spec().workspace().continues() == null
                && VoteSteps.hasBaselineFailed(task)
                && task.candidates().stream().noneMatch(step -> step.hasCompleted() || step.checkpoint() != null)
                && findings(task).filter(found -> found.files() >= MIN_FILES && found.count() >= MIN_FINDINGS)
                        .isPresent();
    }

    /** Whether the coordinator or a part has not ended. */
    static boolean isUnderWay(Task task) {
        return VoteSteps.open(task).stream().anyMatch(step -> StepKey.isOfDivision(step.path()));
    }

    /** The parts that the merge takes. A part is missing here if it has failed, has changed nothing, or weakens the check. */
    public static List<String> mergedParts(Task task) {
        return partsWithPatch(task).stream()
                .filter(part -> VoteSteps.tests(part).weakening().isEmpty())
                .map(Step::path)
                .toList();
    }

    /** What the model of each merged part has concluded, in a paragraph each. People read these texts as the summary of the merged patch. */
    public static String summaries(Task task) {
        var merged = mergedParts(task);
        return parts(task).stream()
                .filter(part -> merged.contains(part.path()))
                .map(part -> "\n\nThe part with " + Excerpts.line(String.join(", ", part.files()), MAX_FILES_BYTES)
                        + ", before the merge:\n"
                        + Excerpts.head(Objects.requireNonNull(task.step(part.path())).resultOrEmpty().strip(),
                                MAX_SUMMARIES_BYTES / merged.size()))
                .collect(Collectors.joining());
    }

    /** The parts whose patches the merged patch lacks. Call it once the merge has ended. */
    public static List<String> unusedPatches(Task task) {
        return partsWithPatch(task).stream()
                .map(Step::path)
                .filter(path -> whyLeftOut(task, path).isPresent())
                .toList();
    }

    private static List<Step> partsWithPatch(Task task) {
        return parts(task).stream()
                .flatMap(part -> Optional.ofNullable(VoteSteps.current(task, part.path())).stream())
                .filter(Division::hasPatch)
                .toList();
    }

    private static boolean hasPatch(Step part) {
        var output = part.finalOutput();
        return part.hasCompleted() && output != null && output.patchBytes() > 0;
    }

    /** Why the merged patch lacks some or all changes of a part that has ended. It continues the word "because". Empty: the part counts, or has not ended. */
    public static Optional<String> whyLeftOut(Task task, String path) {
        var part = VoteSteps.current(task, path);
        var end = part == null ? null : part.end();
        if (part == null || end == null) {
            return Optional.empty();
        }
        if (!hasPatch(part)) {
            return Optional.of(part.hasCompleted() ? "it has changed no file" : "it has failed: " + end.message());
        }
        var weakening = VoteSteps.tests(part).weakening();
        if (!weakening.isEmpty()) {
            return Optional.of("its patch " + weakening);
        }
        return Optional.ofNullable(VoteSteps.current(task, MERGE))
                .map(Step::finalOutput)
                .filter(merge -> merge.leftOutParts().contains(path))
                .map(_ -> "some of its files conflict with another part; its other files are merged");
    }
}
