package io.claudeflow.swarm.hivemind.sim;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.ApplyResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerChange;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.llm.LlmImage;
import io.claudeflow.swarm.hivemind.ledger.rules.Ledger;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.swarm.DecisionsImage;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.voting.Decision;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Bugs between the log and the ledger, the same on every replica, to check that the simulation finds them. */
enum Planted {
    NONE,
    /** A result counts for the present attempt, even if another attempt or agent reports it. */
    RESULT_WITHOUT_FENCE {
        @Override
        LedgerCommand command(LedgerCommand command, Ledger ledger) {
            if (command instanceof LedgerCommand.StepFinished report) {
                var task = task(ledger, report.step().taskUid());
                var step = task == null ? null : task.step(report.step().path());
                var holder = step == null ? null : step.holder();
                if (task != null && step != null && holder != null) {
                    var present = new StepKey(task.uid(), step.path(), step.begun());
                    return Fixtures.stepFinished(present, holder.agentUid(), report.ending(),
                            report.exitCode(), report.value(), report.truncated(), report.durationMillis(),
                            report.message());
                }
            }
            return command;
        }
    },
    /** A snapshot loses the assignments. */
    SNAPSHOT_WITHOUT_ASSIGNMENTS {
        @Override
        LedgerImage image(LedgerImage image) {
            return new LedgerImage(image.header(), image.agents(),
                    image.tasks().stream().map(Planted::withoutAssignment).toList(), image.tombstones(),
                    image.clients(), image.decisions(), image.histories(), image.registers(), LlmImage.NONE);
        }
    },
    /** A checkpoint counts for the present attempt, even if another attempt reports it. */
    CHECKPOINT_WITHOUT_FENCE {
        @Override
        LedgerCommand command(LedgerCommand command, Ledger ledger) {
            if (command instanceof LedgerCommand.StepCheckpoint(var key, var _, var number, var data)) {
                var task = task(ledger, key.taskUid());
                var step = task == null ? null : task.step(key.path());
                var holder = step == null ? null : step.holder();
                if (step != null && holder != null) {
                    return new LedgerCommand.StepCheckpoint(new StepKey(key.taskUid(), key.path(), step.begun()),
                            holder.agentUid(), number, data);
                }
            }
            return command;
        }
    },
    /** Changes of a task count in the order of their arrival. */
    UPDATES_IN_ANY_ORDER {
        @Override
        LedgerCommand command(LedgerCommand command, Ledger ledger) {
            if (command instanceof LedgerCommand.Update(var uid, var generation, var suspend, var priority, var spec, _)) {
                var task = task(ledger, uid);
                long next = task == null ? generation : Math.max(generation, task.about().generation() + 1);
                return new LedgerCommand.Update(uid, next, suspend, priority, spec, null);
            }
            return command;
        }
    },
    /** A subtask runs even if its condition is false. */
    CONDITION_IGNORED {
        @Override
        LedgerCommand command(LedgerCommand command, Ledger ledger) {
            return command instanceof LedgerCommand.DecideSubtask(var uid, var subtask, var _, var message)
                    ? new LedgerCommand.DecideSubtask(uid, subtask, LedgerCommand.DecideSubtask.Decision.RUN, message)
                    : command;
        }
    },
    /** The ballot of a voter that is lost afterwards no longer counts. */
    BALLOT_OF_A_LOST_VOTER {
        @Override
        Ledger ledger(Ledger ledger, ApplyResult applied) {
            var lost = applied.changes()
                    .stream()
                    .filter(change -> change instanceof LedgerChange.PresenceChanged(var agent) && agent.lost())
                    .map(change -> ((LedgerChange.PresenceChanged) change).agent().uid())
                    .toList();
            if (lost.isEmpty()) {
                return ledger;
            }
            var image = ledger.image();
            var known = image.decisions();
            var decisions = known.decisions().stream().map(decision -> without(decision, lost)).toList();
            return new Ledger(new LedgerImage(image.header(), image.agents(), image.tasks(), image.tombstones(),
                    image.clients(), new DecisionsImage(known.queen(), decisions, known.totals()),
                    image.histories(), image.registers(), LlmImage.NONE));
        }

        private static Decision without(Decision decision, List<String> lost) {
            return !decision.open()
                    ? decision
                    : new Decision(decision.about(), decision.rules(), decision.state(), decision.round(),
                            decision.electorate(),
                            decision.ballots().stream().filter(ballot -> !lost.contains(ballot.agentUid())).toList(),
                            decision.tallies(), decision.outcome(), decision.seq());
        }
    },
    /** A repeated submission creates another task. */
    SECOND_TASK {
        @Override
        LedgerCommand command(LedgerCommand command, Ledger ledger) {
            if (command instanceof LedgerCommand.Submit(var about, var proposed)
                    && task(ledger, about.uid()) != null) {
                var again = new Task.About(about.uid() + "-again", about.origin(), about.namespace(), about.name(),
                        about.submitter(), about.generation(), about.spec(), about.traceparent());
                return new LedgerCommand.Submit(again, proposed);
            }
            return command;
        }
    };

    LedgerCommand command(LedgerCommand command, Ledger ledger) {
        return command;
    }

    /** The ledger after an entry. */
    Ledger ledger(Ledger ledger, ApplyResult applied) {
        return ledger;
    }

    /** An image on its way into a snapshot. */
    LedgerImage image(LedgerImage image) {
        return image;
    }

    /** An entry on its way from the log into the ledger. */
    final LedgerEntry entry(LedgerEntry entry, Ledger ledger) {
        if (this == NONE) {
            return entry;
        }
        List<LedgerCommand> commands = new ArrayList<>();
        entry.commands().forEach(command -> commands.add(command(command, ledger)));
        return new LedgerEntry(entry.featureLevel(), entry.epoch(), entry.time(), entry.wallMillis(), entry.salt(),
                commands);
    }

    private static @Nullable Task task(Ledger ledger, String uid) {
        return ledger.image().tasks().stream().filter(task -> task.uid().equals(uid)).findFirst().orElse(null);
    }

    private static Task withoutAssignment(Task task) {
        var step = task.root();
        if (step.holder() == null || !task.spec().workflow().none()) {
            return task;
        }
        var waits = new Step(step.path(), StepPhase.WAITING, step.count(), Step.NEVER, null, step.progress(),
                step.work(),
                step.startedAt(), step.exitCode(), null, null, null);
        return new Task(task.about(), task.birth(), task.seq(), List.of(waits), task.suspended(), task.termination(),
                task.outcome(), task.transitions());
    }
}
