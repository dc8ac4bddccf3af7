package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.workspace.environment.MachineLock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs a check whose tests may bind a fixed port. A check with a loopback of its own just runs. Where checks share one, as in a pod, on macOS and with
 * the network, those of the same inputs on one machine take turns, and one that still meets another
 * step's server runs again alone. A check that never ends must not keep the others from running.
 */
final class CheckTurns {
    private static final Duration MAX_WAIT_FOR_TURN = Duration.ofSeconds(30);
    /** After this time, a check for whose port others wait is stopped, and begins again after them. */
    private static final Duration MAX_TURN = Duration.ofMinutes(2);

    private final StepCommands commands;
    private final StepCommands.Launch launch;
    private final MachineLock ports;
    private final MachineLock waiting;
    private Duration waited = Duration.ZERO;
    private boolean gaveWay;

    CheckTurns(StepCommands commands, StepCommands.Launch launch, StepEnvironment environment) {
        this.commands = commands;
        this.launch = launch;
        ports = environment.lock();
        waiting = environment.waiting();
    }

    /** How long the check has waited for others. */
    Duration waited() {
        return waited;
    }

    /** @param limit null: only the attempt's timeout applies */
    StepCommands.Exit run(List<String> program, @Nullable Duration limit) throws IOException, InterruptedException {
        if (launch.isolation().hasOwnLoopback()) {
            return commands.run(launch, "script", program, limit);
        }
        try (ports; waiting) {
            takeTurn();
            var exit = turn(program, limit);
            if (metTakenPort(exit)) {
                commands.say(
                        "a port was in use, so the check runs again when the other candidates and checks have ended");
                boolean alone = acquire(waiting, MachineLock.Mode.PRESENT, null)
                        && acquire(ports, MachineLock.Mode.ALONE, null);
                waiting.close();
                exit = alone ? turn(program, limit) : exit;
            }
            if (metTakenPort(exit)) {
                commands.listener()
                        .output()
                        .warn("the check has failed on a port that is in use; stop your own server if it has that port");
            }
            return commands.stopped() == null
                    ? exit
                    : new StepCommands.Exit(exit.code(), commands.stopped(), exit.output(), exit.masked());
        }
    }

    /** Runs it in its turn, but not again if a port is in use, because that would wait for all candidates and hold up their checks. */
    StepCommands.Exit runOnce(List<String> program, Duration limit) throws IOException, InterruptedException {
        try (ports) {
            takeTurn();
            return commands.run(launch, "script", program, limit);
        }
    }

    private void takeTurn() throws IOException {
        var _ = launch.isolation().hasOwnLoopback() || acquire(ports, MachineLock.Mode.TURN, MAX_WAIT_FOR_TURN)
                || acquire(ports, MachineLock.Mode.PRESENT, Duration.ZERO);
    }

    private StepCommands.Exit turn(List<String> program, @Nullable Duration limit)
            throws IOException, InterruptedException {
        if (limit != null || gaveWay) {
            return commands.run(launch, "script", program, limit);
        }
        var exit = commands.run(launch, "script", program, MAX_TURN, this::givesWay);
        if (!gaveWay) {
            return exit;
        }
        commands.say("other checks wait for a port, so this one begins again after them");
        ports.close();
        boolean last = acquire(waiting, MachineLock.Mode.ALONE, null);
        waiting.close();
        return last && acquire(ports, MachineLock.Mode.ALONE, null) ? turn(program, null) : exit;
    }

    private boolean givesWay() {
        try (waiting) {
            gaveWay = !waiting.acquire(MachineLock.Mode.ALONE, () -> false);
            return gaveWay;
        } catch (IOException e) {
            return false;
        }
    }

    boolean metTakenPort(StepCommands.Exit exit) {
        return !launch.isolation().hasOwnLoopback() && exit.code() != 0 && exit.stop() == null
                && commands.stopped() == null && exit.output().portInUse();
    }

    private boolean acquire(MachineLock lock, MachineLock.Mode mode, @Nullable Duration limit) throws IOException {
        long begin = AwakeClock.SYSTEM.nanos();
        boolean acquired = lock.acquire(mode,
                () -> commands.stopped() == null
                        && (limit == null || AwakeClock.SYSTEM.nanos() - begin < limit.toNanos()));
        waited = waited.plusNanos(AwakeClock.SYSTEM.nanos() - begin);
        return acquired;
    }
}
