package io.claudeflow.swarm.agent.script;

import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.knowledge.RunKnowledge;
import io.claudeflow.swarm.agent.message.IncomingMessage;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Everything that a running script can request from its agent. Called on the agent's context. Failures are SwarmExceptions. */
public interface ScriptCalls {
    /** Another attempt has replaced this run, so its calls are rejected. */
    ErrorCode FENCED = new ErrorCode("Fenced", ErrorCode.Blame.USER);

    /** Reports progress from 0 to 100; of several reports in a short time only the last is sent to the hive-mind. */
    void progress(int percent, String message);

    /**
     * Takes a checkpoint: copies the files, then saves the data. Completes with the number when the ledger has it, however long the
     * hive-mind is unavailable. Fails with Fenced when another attempt has replaced this run, and with Exhausted when files cannot be
     * copied or too many checkpoints wait.
     */
    Future<Long> checkpoint(CheckpointData data);

    /** The data of the last checkpoint in the ledger, of this attempt or of the one that it resumes from. */
    Optional<CheckpointData> lastCheckpoint();

    /**
     * Submits a task to the swarm; completes with its UID. Fails with the hive-mind's code, or with Indeterminate when no answer came
     * within 10 s.
     */
    Future<String> submit(Submission submission);

    /**
     * Sends a message to one agent or to all that the topology allows; completes with the number of receivers. Fails with TopologyForbids
     * when no edge leads to the agent, with NotFound, or with Indeterminate when no answer came within 10 s.
     */
    Future<Integer> say(OutgoingMessage outgoing);

    /** Sends a question to one agent; completes with its answer. Fails as {@link #say}, or with Unavailable when no answer came in time. */
    Future<IncomingMessage> ask(OutgoingMessage outgoing, Duration wait);

    /**
     * The first message of a topic, now or when one arrives. Fails with NotFound when none arrives in time.
     *
     * @param wait null: without limit
     * @param gone whether the script has stopped waiting
     */
    Future<IncomingMessage> receive(String topic, @Nullable Duration wait, BooleanSupplier gone);

    /** Answers the question that this script received last. Fails with Invalid when there is none. */
    Future<Integer> answer(String text);

    /**
     * Votes in the agent's name; completes with the vote's index in the decision. Fails with the hive-mind's code, or with Indeterminate
     * when no answer came within 10 s.
     */
    Future<Integer> vote(String decision, String choice, String reason);

    /** Asks the swarm's findings; the script's heartbeat timeout does not run meanwhile. */
    <T> Future<T> knowing(Function<RunKnowledge, Future<T>> question);

    StepInfo facts();

    GatewayRun gateway();
}
