package io.claudeflow.swarm.hivemind.leader.decisions;

import io.claudeflow.swarm.hivemind.decision.Decision;
import io.claudeflow.swarm.hivemind.decision.Voter;
import io.claudeflow.swarm.hivemind.ledger.patch.Judges;
import io.claudeflow.swarm.hivemind.ledger.patch.Patches;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSteps;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.AnswerFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The answers of a task, grouped by equality, and which of them each agent judges. Pure. */
final class Jury {
    private final Decision decision;
    private final Task task;
    /** By the UID of its agent, the first standing option that equals an answer. */
    private final Map<String, Integer> given = new HashMap<>();
    private final List<Integer> distinct;

    Jury(Decision decision, Task task, AnswerFormat answers) {
        this.decision = decision;
        this.task = task;
        var field = decision.rules().compareField();
        var firstByDigest = new LinkedHashMap<String, Integer>();
        var byContent = new HashMap<String, Integer>();
        for (int option : decision.round().standing()) {
            var content = decision.question().options().get(option).content();
            byContent.put(content, firstByDigest.computeIfAbsent(answers.digest(content, field), _ -> option));
        }
        contents(answers)
                .forEach((agent, answer) -> Optional.ofNullable(byContent.get(answer))
                        .ifPresent(option -> given.put(agent, option)));
        distinct = List.copyOf(firstByDigest.values());
    }

    /** The agent's own answer, if that counts as its ballot: it is the most common one, or no judges are needed. */
    Optional<Integer> counted(Voter voter) {
        boolean majority = !needsJudges();
        return Optional.ofNullable(given.get(voter.agentUid()))
                .filter(own -> majority || authors(own) > 1
                        && distinct.stream().filter(option -> authors(option) >= authors(own)).count() == 1);
    }

    /** False if an answer has a majority already, or if the task only counts equal patches. */
    boolean needsJudges() {

        return distinct.stream().noneMatch(option -> 2 * authors(option) > given.size())
                && (!task.spec().votesOnPatches() || Judges.areWanted(task));
    }

    /** By voter, the content of the option that it has given. */
    private Map<String, String> contents(AnswerFormat answers) {
        if (!task.spec().votesOnPatches()) {
            return task.answers();
        }
        return VoteSteps.passed(task)
                .stream()
                .collect(Collectors.toMap(Step::path, step -> Patches.content(step.finalOutput(),
                        answers.digest(step.resultOrEmpty(), decision.rules().compareField()),
                        decision.rules())));
    }

    /** What a judge reads of an option. */
    String text(int index) {
        return Judges.text(task, decision.question().options().get(index)) + (isCut(index) ? JudgePrompt.CUT : "");
    }

    boolean isCut(int index) {
        return Judges.isCut(task, decision.question().options().get(index));
    }

    int authors(int option) {
        return Collections.frequency(given.values(), option);
    }

    /** The others' answers. Models prefer the first one that they read, so each judge begins with another. */
    List<Integer> shown(Voter voter) {
        var own = given.get(voter.agentUid());
        var order = new ArrayList<>(distinct);
        Collections.rotate(order, -(own == null ? decision.electorate().indexOf(voter) : distinct.indexOf(own)));
        order.removeIf(option -> option.equals(own));
        return order;
    }
}
