package io.claudeflow.swarm.autoscaler.simulation;

import io.claudeflow.swarm.autoscaler.decision.Evaluator;
import io.claudeflow.swarm.autoscaler.hpa.ReplicaCalculator;
import io.claudeflow.swarm.autoscaler.hpa.Stabilizer;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.ArrayDeque;
import java.util.Deque;

/** A policy in a simulation. */
interface Scaler {
    /** Called every second. */
    int size(int now, LoadSample load, SimulatedSwarm swarm);

    /** The service's own decisions. */
    final class Own implements Scaler {
        private final Evaluator evaluator = new Evaluator();
        private final ScalingPolicy policy;

        Own(ScalingPolicy policy) {
            this.policy = policy;
        }

        @Override
        public int size(int now, LoadSample load, SimulatedSwarm swarm) {
            evaluator.observe(now, load);
            return evaluator.decide(now, policy, swarm.fleet()).desired();
        }
    }

    /** A HorizontalPodAutoscaler at 80 % utilisation; or, as KEDA sets it up, at 10 queued steps per agent, polled every 30 s. */
    final class Hpa implements Scaler {
        /** The controller decides every so many seconds. */
        private static final int SYNC = 15;
        private static final double TOLERANCE = 0.1;
        private static final int PERCENT = 80;
        private static final int QUEUED_PER_AGENT = 10;
        private static final ScalingPolicy.Behavior DEFAULTS = ScalingPolicy.Behavior.DEFAULT;

        private final boolean keda;
        private final Stabilizer stabilizer;
        private int queued;

        Hpa(boolean keda, int size) {
            this.keda = keda;
            stabilizer = new Stabilizer(keda ? 0 : SYNC, size);
        }

        @Override
        public int size(int now, LoadSample load, SimulatedSwarm swarm) {
            if (now % SYNC != 0) {
                return swarm.size();
            }
            queued = now % (2 * SYNC) == 0 ? load.queued() : queued;
            var usage = swarm.usage(SYNC);
            if (!keda && usage.measured().agents() == 0) {
                return Math.max(1, swarm.size());
            }
            var calculator = new ReplicaCalculator(swarm.size(), TOLERANCE, TOLERANCE);
            int wanted = keda
                    ? calculator.averageValue(queued, QUEUED_PER_AGENT)
                    : Math.max(1, calculator.utilization(usage, PERCENT));
            return stabilizer.limitRate(stabilizer.stabilize(now, swarm.size(), wanted, DEFAULTS), DEFAULTS);
        }
    }

    /** Knative's pod autoscaler at 70 %: every 2 s, over a stable window of 60 s and a panic window of 6 s. */
    final class Kpa implements Scaler {
        private static final int STABLE = 60;
        private static final int PANIC = 6;
        private static final double UTILIZATION = 0.7;

        private final Deque<Double> concurrency = new ArrayDeque<>();
        private int panicUntil;
        private int most;

        @Override
        public int size(int now, LoadSample load, SimulatedSwarm swarm) {
            concurrency.push(load.mean());
            if (concurrency.size() > STABLE) {
                concurrency.removeLast();
            }
            if (now % 2 != 0) {
                return swarm.size();
            }
            var fleet = swarm.fleet();
            int ready = Math.max(1, fleet.ready());
            int stable = Math.max(wanted(STABLE, fleet), ready / 2);
            int panic = wanted(PANIC, fleet);
            panicUntil = panic >= 2 * ready ? now + STABLE : panicUntil;
            most = now <= panicUntil ? Math.max(most, Math.max(stable, panic)) : 0;
            return Math.max(stable, most);
        }

        private int wanted(int window, Fleet fleet) {
            return (int) Math.ceil(concurrency.stream().limit(window).mapToDouble(mean -> mean).average().orElse(0)
                    / (UTILIZATION * fleet.slots()));
        }
    }
}
