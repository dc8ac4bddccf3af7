package io.claudeflow.swarm.mesh.codes;

/**
 * The codes in {@code TaskOutput.codes} and in the field {@code codes} of a task's status. They say for programs what the message and the warnings
 * say for people. A code never changes, and a later release may add others.
 */
public final class TaskCodes {
    /** The task waits because all matching agents are busy. Only the status of a SwarmTask has this code. */
    public static final String AGENTS_BUSY = "AgentsBusy";
    /** A step waits for one of the swarm's services. */
    public static final String WAITING_FOR_SERVICE = "WaitingForService";
    /** The task has failed, and the provider has refused the key in a step's last call of a model. */
    public static final String KEY_REFUSED = "KeyRefused";
    /** The task has stopped, because its check seems to need the network, and {@code spec.network} is not set. */
    public static final String CHECK_LACKS_NETWORK = "CheckLacksNetwork";
    /** {@code consensus.stopIfMissing} has ended the task. */
    public static final String CHECK_LACKS_DEPENDENCY = "CheckLacksDependency";
    /** The task has failed, because its own budget or the swarm's budget is spent. */
    public static final String BUDGET_SPENT = "BudgetSpent";
    /** A warning says that the pull request conflicts with its base. Only the status of a SwarmTask has this code. */
    public static final String PULL_REQUEST_CONFLICTS = "PullRequestConflicts";

    private TaskCodes() {}
}
