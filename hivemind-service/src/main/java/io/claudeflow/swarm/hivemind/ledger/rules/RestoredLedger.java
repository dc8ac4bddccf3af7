package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.Registers;
import io.claudeflow.swarm.hivemind.ledger.swarm.DecisionsImage;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.hivemind.ledger.task.PendingOutcome;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns the saved ledger of a swarm into the first state of its successor. Pure. */
public final class RestoredLedger {
    /** Releases up to 0.5.0 have stored the cancellation after a restore with only this reason. */
    private static final String REASON_WITHOUT_KIND = "the swarm was restored from a backup";
    private static final String REASON = "the swarm was restored from a backup";
    /** These registers name pods of the earlier swarm. */
    private static final Set<String> OF_PODS = Set.of("memory", Registers.EXPERIENCE);

    private RestoredLedger() {}

    /**
     * Keeps what has ended, and forgets agents, trust and settings, whose generations would beat those of the new SwarmCluster. A SwarmTask
     * that has not ended is suspended at generation 0, so that the mesh operator resumes it if it still exists. A client's task goes on only
     * if the earlier swarm was drained: otherwise it has probably run since it was saved.
     *
     * @param now as shown to people
     */
    public static LedgerImage of(LedgerImage saved, long epoch, Instant now) {
        var was = saved.header();
        boolean drained = was.drain() != null && was.drain().drained();
        var ledger = new Ledger(new LedgerImage(
                new LedgerImage.Header(epoch, was.seq(), was.time(), was.horizon(), was.nextIndex(), was.leaseMillis(),
                        was.retries(), null, null, null, SwarmSettings.NONE, was.totals()),
                saved.agents(), saved.tasks(), saved.tombstones(), saved.clients(), saved.decisions(),
                saved.histories(), saved.registers(), saved.llm()));
        ledger.apply(new LedgerEntry(LedgerEntry.FEATURE_LEVEL, epoch, was.time(), now.toEpochMilli(), 0,
                commands(saved, drained)));
        var stopped = ledger.image();
        var anew = saved.tasks()
                .stream()
                .filter(task -> continues(task) && task.about().origin() == TaskOrigin.KUBERNETES && voted(task)
                        && PendingOutcome.of(task) == null)
                .map(Task::uid)
                .collect(Collectors.toSet());
        var decisions = stopped.decisions();
        return new LedgerImage(stopped.header(), stopped.agents(),
                stopped.tasks().stream().filter(task -> !anew.contains(task.uid())).map(RestoredLedger::reset).toList(),
                // A SwarmTask that was saved before its end, and that the ledger has dropped since, can then be submitted again.
                stopped.tombstones().stream().filter(gone -> gone.origin() != TaskOrigin.KUBERNETES).toList(),
                stopped.clients(),
                new DecisionsImage(decisions.queen(),
                        decisions.decisions().stream().filter(decision -> !anew.contains(decision.id())).toList(),
                        decisions.totals()),
                stopped.histories(),
                stopped.registers().stream().filter(register -> !OF_PODS.contains(register.name())).toList(),
                stopped.llm());
    }

    private static List<LedgerCommand> commands(LedgerImage saved, boolean drained) {
        var commands = new ArrayList<LedgerCommand>();
        for (var task : saved.tasks().stream().filter(RestoredLedger::continues).toList()) {
            if (task.about().origin() == TaskOrigin.KUBERNETES && PendingOutcome.of(task) == null) {
                commands.add(new LedgerCommand.Update(task.uid(), task.about().generation() + 1, true,
                        task.spec().priority()));
            } else if (!drained || voted(task) || PendingOutcome.of(task) != null) {
                commands.add(new LedgerCommand.Cancel(task.uid(), REASON + ", and the task may have run since",
                        Task.TerminationRequest.Kind.RESTORED));
            }
        }
        var tasks = saved.tasks().stream().map(Task::uid).collect(Collectors.toSet());
        saved.decisions()
                .decisions()
                .stream()
                .filter(decision -> !tasks.contains(decision.id()))
                .forEach(decision -> commands.add(new LedgerCommand.ActOnDecision(decision.id(),
                        LedgerCommand.ActOnDecision.Act.CANCEL, REASON, 0)));
        // Unlike the removal of an agent, its restart costs its steps no retry.
        saved.agents().forEach(agent -> commands.add(new LedgerCommand.RestartAgent(agent.uid(), REASON, List.of())));
        commands.add(new LedgerCommand.DeclareAgents(List.of(), Long.MAX_VALUE));
        return commands;
    }

    private static boolean continues(Task task) {
        return !task.terminal() && task.termination() == null;
    }

    /** Such a task belongs to the agents that were elected for it, and these are gone. */
    private static boolean voted(Task task) {
        return task.spec().strategy() == Strategy.CONSENSUS;
    }

    /** A SwarmTask that is created anew counts its generations from 1, and the ledger ignores changes and retries of earlier ones. */
    private static Task reset(Task task) {
        return task.about().origin() == TaskOrigin.KUBERNETES
                ? task.with(task.about().at(0, task.spec().priority()), task.suspended())
                : task;
    }

    /** Whether a cancellation concerns the saved state of a task, which may have ended in another way since. */
    static boolean cancels(Task task, Task.@Nullable TerminationRequest request) {
        return request != null
                && (request.kind() == Task.TerminationRequest.Kind.RESTORED
                        || request.reason().startsWith(REASON_WITHOUT_KIND))
                || task.about().origin() == TaskOrigin.KUBERNETES && task.about().generation() == 0;
    }
}
