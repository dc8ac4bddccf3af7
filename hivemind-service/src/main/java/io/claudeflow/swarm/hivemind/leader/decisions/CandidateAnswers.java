package io.claudeflow.swarm.hivemind.leader.decisions;

import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.AnswerVote;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.patch.Division;
import io.claudeflow.swarm.hivemind.ledger.patch.PatchSettings;
import io.claudeflow.swarm.hivemind.ledger.patch.Patches;
import io.claudeflow.swarm.hivemind.ledger.patch.ReviewPrompt;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.AnswerFormat;
import io.claudeflow.swarm.hivemind.scheduler.AgentRequirements;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.voting.VotingRules;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tasks that several agents do: chooses the agents as soon as enough of them are present, and finds out which answers are equal. The agents
 * that do the task are its voters.
 */
public final class CandidateAnswers {
    private static final Logger LOG = LoggerFactory.getLogger(CandidateAnswers.class);
    private static final DecisionSettings ALL_ANSWER = new DecisionSettings(Map.of("close", "deadline"));
    /** Fewest agents if answers are judged by others: of two, each could only vote for the other's answer. */
    private static final int JUDGES = 3;

    private final LedgerView view;
    private final TermProposer log;
    private final DecisionService decisions;
    private final AnswerFormat answers;
    /** UIDs of tasks that had too few matching agents at the last check, with the number that they need. */
    private final Map<String, Integer> waiting = new LinkedHashMap<>();
    private boolean due;

    public CandidateAnswers(LedgerView view, TermProposer log, DecisionService decisions,
            AnswerFormat answers) {
        this.view = view;
        this.log = log;
        this.decisions = decisions;
        this.answers = answers;
    }

    /** A task's state has changed; null: it was not in the ledger before, or has been removed. */
    public void changed(@Nullable Task before, @Nullable Task after) {
        if (after != null && electing(after)) {
            if (before == null || !electing(before) || after.changedSince(before)) {
                waiting.put(after.uid(), 1);
                due = true;
            }
        } else if (before != null) {
            waiting.remove(before.uid());
        }
    }

    private static boolean electing(Task task) {
        return task.root().phase() == StepPhase.ELECTING;
    }

    /** The present agents have changed, or the cluster's settings for decisions. */
    public void moved() {
        due = true;
    }

    /** Chooses agents for waiting tasks, if anything has changed for them. */
    public void look() {
        if (!due) {
            return;
        }
        due = false;
        for (var uid : List.copyOf(waiting.keySet())) {
            Optional.ofNullable(view.task(uid)).ifPresent(this::elect);
        }
    }

    /** The tasks that have too few matching agents, by UID, with the number that each needs. A view. */
    public Map<String, Integer> waiting() {
        return Collections.unmodifiableMap(waiting);
    }

    private void elect(Task task) {
        VotingRules rules;
        try {
            var cluster = view.settings().consensus();
            // For strategy adaptive, all agents must answer: only then is it known whether they agree.
            rules = AnswerVote.rules(task.spec(), task.birth().choice() == null ? cluster : ALL_ANSWER.over(cluster));
        } catch (IllegalArgumentException e) {
            // The cluster's settings have become invalid since the task was submitted; it waits until they are valid again.
            LOG.atWarn()
                    .addKeyValue("task", task.about().name())
                    .addKeyValue("consensus", e.getMessage())
                    .log("task waits");
            return;
        }
        var demand = AgentRequirements.of(task.spec(), false);
        boolean patches = task.spec().votesOnPatches();
        var electorate = patches
                ? PatchSettings.electorate(rules)
                : decisions.electorate(rules, task.uid(), demand::means);
        int needed = Math.max(DecisionService.least(rules), rules.judged() && !patches ? JUDGES : 1);
        if (electorate.size() < needed) {
            waiting.put(task.uid(), needed);
            return;
        }
        var logged = VotingRules.of(VotingRules.edition(rules.settings()));
        log.insist(new LedgerCommand.Elect(task.uid(), patches ? PatchSettings.withPatchRules(task, logged) : logged,
                electorate));
        waiting.remove(task.uid());
    }

    /** The digest of a step's answer if it is voted on, for a review its verdict, and for a coordinator its plan; else empty. */
    public String digest(StepKey key, String value, @Nullable StepOutput output) {
        var task = view.task(key.taskUid());
        if (task == null || task.spec().strategy() != Strategy.CONSENSUS) {
            return "";
        }
        if (key.path().startsWith(StepKey.REVIEW)) {
            return ReviewPrompt.read(name -> answers.field(value, name)).stored();
        }
        if (key.path().equals(StepKey.COORDINATOR)) {
            return Division.plan(task, value);
        }
        var decision = view.decision(task.uid());
        var field = decision == null ? null : decision.rules().compareField();
        var checked = key.path().startsWith(StepKey.CHECK)
                ? task.step(StepKey.checkedBy(key.path()))
                : null;
        var digest = answers.digest(checked == null ? value : checked.resultOrEmpty(), field);
        return task.spec().votesOnPatches() && decision != null
                ? Patches.content(checked == null ? output : checked.finalOutput(), digest, decision.rules())

                : digest;
    }
}
