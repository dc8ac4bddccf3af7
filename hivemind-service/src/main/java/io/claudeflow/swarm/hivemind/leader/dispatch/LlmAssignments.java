package io.claudeflow.swarm.hivemind.leader.dispatch;

import com.google.protobuf.ByteString;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.llm.Pause;
import io.claudeflow.swarm.hivemind.ledger.patch.Division;
import io.claudeflow.swarm.hivemind.ledger.patch.PatchSettings;
import io.claudeflow.swarm.hivemind.ledger.patch.Progress;
import io.claudeflow.swarm.hivemind.ledger.patch.Proofs;
import io.claudeflow.swarm.hivemind.ledger.patch.Repairs;
import io.claudeflow.swarm.hivemind.ledger.patch.ReviewPrompt;
import io.claudeflow.swarm.hivemind.ledger.patch.StepModels;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.topology.TopologyShape;
import io.claudeflow.swarm.hivemind.topology.Tree;
import io.claudeflow.swarm.mesh.agent.v1.Colleague;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.LlmWork;
import io.claudeflow.swarm.mesh.agent.v1.MergeWork;
import io.claudeflow.swarm.mesh.agent.v1.PauseEnd;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Adds what the executor llm needs to the assignment of a step. */
final class LlmAssignments {
    /** The most agents that a model is told of. */
    private static final int COLLEAGUES = 32;

    private LlmAssignments() {}

    static GatewayFrame completed(GatewayFrame frame, Task task, Step step, LedgerView view, TopologyShape shape) {
        if (!task.spec().prompts(step.path())) {
            return frame;
        }
        var settings = ReviewPrompt.specAt(task, step.path()).llm();
        boolean reviews = StepKey.isQuestion(step.path());
        boolean isPart = step.path().startsWith(StepKey.PART);
        var report = Repairs.checkReport(task, step);
        boolean goesOn = !step.work().failedPatches().isEmpty();
        var work = LlmWork.newBuilder()
                .addAllTools(settings.tools())
                .addAllApprove(settings.approve())
                // Only a rerun and a further round leave a checkpoint without a start.
                .setRetried(step.checkpoint() != null && step.startedAt() == null && !goesOn)
                .setChecked(task.spec().canRepair() && !reviews)
                .setExpectsPatch(PatchSettings.expectsPatch(task) && !reviews && !isPart)
                .setRepetition(StepModels.repetition(task, step.path()))
                .setCheckReport(report)
                .setBeginsWith(Progress.handedOn(task, step.path()).map(Progress.HandOver::changes).orElse(""))
                .setFailedCheck(Progress.failedCheck(task, step))
                .setWideFailure(Progress.isWideFailure(task))
                .setKeepsUnfinished(Progress.handsFilesOn(task) && !reviews)
                .setProves(Proofs.areSought(task) && !reviews && !isPart)
                .setTestRequest(Repairs.testRequest(step).orElse(""))
                .setWithdrawsTest(Repairs.withdrawsTest(step))
                .setAnswer(Objects.toString(settings.answer(), ""))
                .setTurns(Objects.requireNonNullElse(settings.turns(),
                        task.spec().workspace().hasFiles() && settings.tools().contains(LlmSettings.SHELL)
                                ? LlmSettings.TURNS_WITH_SHELL_AND_INPUTS
                                : LlmSettings.TURNS))
                .setOnlyRepeatable(task.spec().strategy() == Strategy.CONSENSUS);
        if (isPart) {
            work.setCheckOfPart(task.spec().at(StepKey.BASELINE).script());
        } else if (Division.isMerge(task, step.path())) {
            work.setMerge(MergeWork.newBuilder()
                    .addAllParts(Division.mergedParts(task))
                    .setSummaries(Division.summaries(task)));
        } else if (step.path().startsWith(StepKey.CANDIDATE)) {
            work.addAllLeftOutParts(Division.unusedPatches(task));
        }
        var agent = view.agent(Objects.requireNonNull(step.holder()).agentUid());
        if (agent != null && agent.coordinates() && shape instanceof Tree && settings.tools().isEmpty() && !reviews
                && Account.of(task.uid()).equals(task.uid())) {
            work.addTools(LlmSettings.TASKS);
        }
        if (agent != null && (work.getToolsList().contains(LlmSettings.TASKS)
                || work.getToolsList().contains(LlmSettings.AGENTS))) {
            work.addAllColleagues(colleagues(agent, view, shape));
        }
        var assign = frame.getAssign().toBuilder();
        var pause = view.llm().pause(task.uid(), step.path());
        var checkpoint = step.checkpoint();
        if (pause != null && checkpoint != null) {
            work.setPauseEnd(end(pause));
        }
        if (checkpoint != null && (pause != null || goesOn)) {
            // A conversation continues after a pause or in a further round even if the task does not resume after failures.
            assign.setResume(true).setCheckpoint(ByteString.copyFrom(checkpoint.data().bytes()));
        }
        return GatewayFrame.newBuilder().setAssign(assign.setLlm(work)).build();
    }

    private static List<Colleague> colleagues(Agent agent, LedgerView view, TopologyShape shape) {
        var below = shape.below(agent);
        return (below == null ? view.agents() : below.agents()).stream()
                .filter(other -> !other.uid().equals(agent.uid()) && !other.lost() && other.declaration().job() == null)
                .sorted(Comparator.comparingLong(Agent::index))
                .limit(COLLEAGUES)
                .map(Agent::declaration)
                .map(other -> Colleague.newBuilder()
                        .setName(other.name())
                        .setType(other.type())
                        .addAllSpecialization(other.specialization())
                        .build())
                .toList();
    }

    private static PauseEnd end(Pause pause) {
        var end = PauseEnd.newBuilder().setId(pause.call().id());
        pause.awaited().forEach(uid -> end.addResults(pause.results().getOrDefault(uid, "")));
        var decision = pause.decision();
        return (decision == null ? end : end.setApproved(decision.approved()).setReason(decision.reason())).build();
    }
}
