package io.claudeflow.swarm.hivemind.sim;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Operations on a working swarm: each has a weight relative to the others, and an action, which returns whether it was possible. */
enum Operation {
    APPLY(22, Work::apply),
    SUBMIT(7, Work::submit),
    SUBMIT_AT_DOOR(7, Work::submitAtDoor),
    CANCEL(5,
            swarm -> swarm.operator.cancelAny(false)),
    DELETE(3,
            swarm -> swarm.operator.cancelAny(true)),
    CANCEL_BY_CLIENT(3,
            swarm -> swarm.submitter.cancelAny()),
    UPDATE(14,
            swarm -> swarm.operator.updateAny()),
    SNAPSHOT(5, Work::snapshot),
    CANCEL_AT_DOOR(2,
            swarm -> swarm.time.any(swarm.clients).cancelAny()),
    ARRANGE(2,
            swarm -> swarm.operator.arrange()),
    ASK(5,
            swarm -> swarm.voting.ask()),
    HARM_JOB(3, JobFaults::harm),

    CRASH(3, ReplicaFaults::crash),
    PAUSE(2, ReplicaFaults::pause),
    ISOLATE(2, ReplicaFaults::isolate),
    DEAFEN(2, ReplicaFaults::deafen),
    HAND_OVER(2, ReplicaFaults::handOver),
    JUMP(2, ReplicaFaults::jump),
    FILL(1, ReplicaFaults::fill),

    KILL_AGENT(2, AgentFaults::kill),
    FREEZE_AGENT(2, AgentFaults::freeze),
    CUT_AGENT(3, AgentFaults::cut),
    LOSE_STREAM(3, AgentFaults::loseStream),
    STOP_AGENT(1, AgentFaults::stop),
    REPLACE_POD(1, AgentFaults::replace),

    CUT_CALLER(2, CallerFaults::cut),
    LOSE_CLIENT(3, CallerFaults::loseClient),
    RESTART_OPERATOR(1, CallerFaults::restart),
    SLOW(2, CallerFaults::slow),
    DOUBLE(1, CallerFaults::duplicate);

    private static final List<Operation> DRAWN = Stream.of(values())
            .flatMap(one -> Stream.generate(() -> one).limit(one.weight))
            .toList();

    private final int weight;
    private final Predicate<Swarm> deed;

    Operation(int weight, Predicate<Swarm> deed) {
        this.weight = weight;
        this.deed = deed;
    }

    /** Performs one random operation that is possible now. */
    static Operation any(Swarm swarm) {
        while (true) {
            var drawn = swarm.time.any(DRAWN);
            if (drawn.deed.test(swarm)) {
                return drawn;
            }
        }
    }
}
