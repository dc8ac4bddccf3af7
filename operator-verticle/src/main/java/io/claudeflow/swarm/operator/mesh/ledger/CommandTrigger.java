package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.AckTasks;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.CancelTask;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.CordonAgents;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.DeclareAgents;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.DrainSwarm;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.JobReport;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.ReadPlacement;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.ReadPresence;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.RemoveAgents;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.RerunTask;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.SetMembership;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.SetTopology;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.SubmitTask;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.TailTasks;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.TrustUpdate;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.UpdateTask;

/** Maps each event at the API server to the command that the hive-mind gets for it. Every command is sent under one of these rows. */
public enum CommandTrigger {
    /** The mesh operator has become leader, the ledger has a new epoch, or the API server's keys have changed. */
    KEYS_READ(TrustUpdate.class),
    /** First complete LIST of SwarmAgents and their Pods: the ledger removes agents that are not in it. */
    AGENTS_LISTED(DeclareAgents.class),
    /** A SwarmAgent's Pod was created, or the SwarmAgent's spec has changed. */
    AGENT_APPLIED(DeclareAgents.class),
    /** A SwarmAgent's Pod is gone: its token is refused from then on. */
    AGENT_POD_GONE(RemoveAgents.class),
    /** A SwarmAgent's Pod is outdated, and may still be running steps from before an upgrade. */
    AGENT_OUTDATED(CordonAgents.class),
    /** A SwarmTask of this swarm was applied and has not ended. */
    TASK_APPLIED(SubmitTask.class),
    /** {@code spec.cancel} of a SwarmTask is true. */
    TASK_CANCELLED(CancelTask.class),
    /** A SwarmTask was deleted, or the first complete LIST lacks it while the ledger still has its task. */
    TASK_DELETED(CancelTask.class),
    /** {@code spec.suspend} or {@code spec.priority} of a SwarmTask has changed. */
    TASK_CHANGED(UpdateTask.class),
    /** {@code spec.rerun.number} of a SwarmTask that has ended was raised. */
    TASK_RERUN(RerunTask.class),
    /** The watch reports a change of an attempt's Job or of its pod. */
    JOB_SEEN(JobReport.class),
    /** The final state of a SwarmTask is in its status, and the ledger need not keep its steps any longer. */
    TASK_STATUS_WRITTEN(AckTasks.class),
    /** {@code spec.hiveMind.replicas} was read or has changed. */
    REPLICAS_CHANGED(SetMembership.class),
    /** {@code spec.topology}, {@code spec.ringOrder} or the consensus settings were read or have changed. */
    TOPOLOGY_CHANGED(SetTopology.class),
    /** The autoscaler wants another size. */
    SCALING(CordonAgents.class),
    /** The SwarmCluster has a deletionTimestamp. */
    CLUSTER_DELETED(DrainSwarm.class),
    /** No event: the ledger's changes are read continuously. */
    TAIL(TailTasks.class),
    /** A SwarmTask has been waiting for a moment: its status needs the reason. */
    TASK_WAITS(ReadPlacement.class),
    /** The patch of a SwarmTask is delivered as a pull request. */
    TASK_DELIVERED(HivemindCommand.ReadEvidence.class),
    /** The memory has data of tasks that are no SwarmTasks, and may delete it if the ledger does not have them either. */
    DATA_SWEPT(HivemindCommand.FindTasks.class),
    /** The memory needs room, and may delete uploads that no SwarmTask needs if the ledger does not need them either. */
    ROOM_NEEDED(HivemindCommand.FindUploadsInUse.class),
    /** A job has ended, and its results are to last as long as its SwarmTask. */
    JOB_ENDED(HivemindCommand.ReadRuns.class),
    /** No event: the set of connected agents has changed, or no leader is known. */
    LOOK(ReadPresence.class);

    private final Class<? extends HivemindCommand> message;

    CommandTrigger(Class<? extends HivemindCommand> message) {
        this.message = message;
    }

    public Class<? extends HivemindCommand> message() {
        return message;
    }

    /** Returns the command, or throws if it is not of this row's type. */
    public HivemindCommand checked(HivemindCommand command) {
        if (!message.isInstance(command)) {
            throw new IllegalArgumentException(this + " sends " + message.getSimpleName() + ", not "
                    + command.getClass().getSimpleName());
        }
        return command;
    }
}
