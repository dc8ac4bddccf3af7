package io.claudeflow.swarm.local.controllers;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Plans the next step of a rollout. RollingUpdate: the new ReplicaSet grows within maxSurge, and the old ones shrink within maxUnavailable,
 * first by pods that are not ready. Recreate: the old ones are scaled to zero before the new one starts. Pure.
 */
final class Rollout {
    private Rollout() {}

    /** Scales a ReplicaSet. */
    record Step(ReplicaSet set, int replicas) {}

    /** @param oldPodsGone called for Recreate only */
    static List<Step> plan(Deployment deployment, ReplicaSet current, List<ReplicaSet> old,
            BooleanSupplier oldPodsGone) {
        int wanted = deployment.getSpec().getReplicas() == null ? 1 : deployment.getSpec().getReplicas();
        int now = replicas(current);
        var steps = new ArrayList<Step>();
        if (Boolean.TRUE.equals(deployment.getSpec().getPaused())) {
            scalePaused(wanted, current, old, steps);
            return steps;
        }
        var strategy = deployment.getSpec().getStrategy();
        if (strategy != null && "Recreate".equals(strategy.getType())) {
            old.stream().filter(set -> replicas(set) > 0).forEach(set -> steps.add(new Step(set, 0)));
            if (now != wanted && steps.isEmpty() && oldPodsGone.getAsBoolean()) {
                steps.add(new Step(current, wanted));
            }
            return steps;
        }
        var rolling = strategy == null ? null : strategy.getRollingUpdate();
        int surge = amount(rolling == null ? null : rolling.getMaxSurge(), wanted, true);
        int unavailable = maxUnavailable(deployment);
        int oldTotal = old.stream().mapToInt(Rollout::replicas).sum();
        int next = now > wanted ? wanted : Math.min(wanted, Math.max(now, wanted + surge - oldTotal));
        if (next != now) {
            steps.add(new Step(current, next));
        }
        shrink(wanted - unavailable, current, next, old, steps);
        return steps;
    }

    /** The number of pods that may be unavailable; 0 for Recreate, which does not guarantee availability during a rollout. */
    static int maxUnavailable(Deployment deployment) {
        int wanted = deployment.getSpec().getReplicas() == null ? 1 : deployment.getSpec().getReplicas();
        var strategy = deployment.getSpec().getStrategy();
        if (strategy != null && "Recreate".equals(strategy.getType())) {
            return 0;
        }
        var rolling = strategy == null ? null : strategy.getRollingUpdate();
        int unavailable = amount(rolling == null ? null : rolling.getMaxUnavailable(), wanted, false);
        // If maxSurge is 0 too, the rollout could not proceed.
        boolean stuck = unavailable == 0 && amount(rolling == null ? null : rolling.getMaxSurge(), wanted, true) == 0;
        return stuck ? 1 : unavailable;
    }

    private static void shrink(int minimum, ReplicaSet current, int next, List<ReplicaSet> old, List<Step> steps) {
        int total = next + old.stream().mapToInt(Rollout::replicas).sum();
        int newUnavailable = next - Math.min(next, available(current));
        int allowed = total - minimum - newUnavailable;
        for (var set : old.stream().sorted(Comparator.comparingLong(DeploymentController::revision)).toList()) {
            int replicas = replicas(set);
            // Unavailable pods do not count towards the minimum, so they can be removed at once.
            int broken = Math.clamp(replicas - available(set), 0, Math.max(0, allowed));
            int left = replicas - broken;
            allowed -= broken;
            int more = Math.clamp(allowed, 0, left);
            left -= more;
            allowed -= more;
            if (left != replicas) {
                steps.add(new Step(set, left));
            }
        }
    }

    /** A paused Deployment scales its current ReplicaSet only. */
    private static void scalePaused(int wanted, ReplicaSet current, List<ReplicaSet> old, List<Step> steps) {
        int oldTotal = old.stream().mapToInt(Rollout::replicas).sum();
        if (oldTotal == 0 && replicas(current) != wanted) {
            steps.add(new Step(current, wanted));
        }
    }

    private static int amount(@Nullable IntOrString value, int replicas, boolean up) {
        var amount = Objects.requireNonNullElse(value, new IntOrString("25%"));
        if (amount.getIntVal() != null) {
            return amount.getIntVal();
        }
        double share = replicas * Double.parseDouble(amount.getStrVal().replace("%", "")) / 100;
        return (int) (up ? Math.ceil(share) : Math.floor(share));
    }

    private static int replicas(ReplicaSet set) {
        return ReplicaSetController.number(set.getSpec().getReplicas());
    }

    private static int available(ReplicaSet set) {
        return set.getStatus() == null ? 0 : ReplicaSetController.number(set.getStatus().getAvailableReplicas());
    }
}
