package io.claudeflow.swarm.operator.mesh.ledger;

import java.util.Arrays;
import java.util.Set;

/** Events from the bus and the ledger: what each changes in the mesh operator's caches, and which resources are reconciled after it. */
public enum LedgerEventRouter {
    /** SwarmState or Presence with another leader, term or epoch, or the first one after silence: {@link LedgerStateCache#state}. */
    LEADER_CHANGED(Target.CLUSTER),
    /** No SwarmState for three seconds: {@link LedgerStateCache#fresh} is false. */
    LEADER_SILENT(Target.CLUSTER),
    /** Presence with other agents than before: {@link LedgerStateCache#connected}. */
    PRESENCE_CHANGED(Target.CLUSTER, Target.AGENTS),
    /** SwarmState with another drain state: {@link LedgerStateCache#state}. */
    DRAIN_CHANGED(Target.CLUSTER),
    /** SwarmState with other connected counts, voters, queen or decisions, and none of the above: {@link LedgerStateCache#state}. */
    REPORT_CHANGED(Target.CLUSTER),
    /** TaskPage with the task: {@link TaskStateCache#get}. */
    TASK_CHANGED(Target.ONE_TASK),
    /** TaskPage after which an agent runs more or fewer tasks than before: {@link TaskStateCache#runningOn}. */
    AGENT_LOAD_CHANGED(Target.ONE_AGENT),
    /** TaskPage with the final state of a task whose SwarmTask is gone: acknowledged at once, because there is no status to write. */
    ORPHAN_ENDED,
    /** Resync: {@link TaskStateCache} is cleared, and tasks that have not ended are submitted again. */
    LEDGER_RESYNCED(Target.TASKS),
    /** Token keys and agents are in the ledger, so commands about single agents and tasks may follow: {@link InitialSyncGate}. */
    CONVERGED(Target.CLUSTER, Target.AGENTS, Target.TASKS),
    /** Nothing runs any more, or the drain timeout is over: {@link DrainState}. */
    DRAIN_OVER(Target.CLUSTER, Target.AGENTS, Target.TASKS, Target.MEMORIES);

    private final Set<Target> reconciled;

    LedgerEventRouter(Target... reconciled) {
        this.reconciled = Set.copyOf(Arrays.asList(reconciled));
    }

    /** Resources to reconcile after the event. */
    public Set<Target> reconciled() {
        return reconciled;
    }

    public enum Target {
        /** The SwarmCluster. */
        CLUSTER,
        /** Every SwarmAgent. */
        AGENTS,
        /** Every SwarmTask. */
        TASKS,
        /** The SwarmTask named in the event. */
        ONE_TASK,
        /** The SwarmAgent named in the event. */
        ONE_AGENT,
        /** Every SwarmMemory. */
        MEMORIES
    }

    /** Gets every event, on any thread; must not block. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Handles an event.
         *
         * @param name of the one resource that the event is about, else empty
         */
        void heard(LedgerEventRouter what, String name);

        /** Handles an event that is not about one resource. */
        default void heard(LedgerEventRouter what) {
            heard(what, "");
        }
    }
}
