package io.claudeflow.swarm.operator.mesh.decision;

import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.consensus.ConsensusSpec;
import io.claudeflow.swarm.api.v1alpha1.consensus.WeightsSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.AgentSelector;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Maps {@code spec.consensus} to the hive-mind's decision settings; fields that the spec leaves out stay out. */
public final class ConsensusSettings {
    private final Map<String, String> fields = new TreeMap<>();

    private ConsensusSettings() {}

    /** Default settings for all decisions of a SwarmCluster. With queenMode centralized the queen decides, unless the spec names a mode. */
    public static DecisionSettings of(SwarmClusterSpec cluster) {
        var said = new ConsensusSettings();
        said.put("threshold", text(cluster.consensusThreshold()));
        if (cluster.queenMode() != null && cluster.queenMode().word().equals("centralized")) {
            said.fields.put("mode", "queen");
        }
        return of(cluster.consensus()).over(new DecisionSettings(said.fields));
    }

    /** Settings of one SwarmTask; empty without a spec. */
    public static DecisionSettings of(@Nullable ConsensusSpec spec) {
        if (spec == null) {
            return DecisionSettings.NONE;
        }
        var said = new ConsensusSettings();
        said.counting(spec);
        said.people(spec);
        return new DecisionSettings(said.fields);
    }

    private void counting(ConsensusSpec spec) {
        put("mode", spec.mode() == null ? null : spec.mode().word());
        put("threshold", text(spec.threshold()));
        put("quorum", text(spec.quorum()));
        put("quorumBase", spec.quorumBase() == null ? null : spec.quorumBase().word());
        put("minBallots", spec.minBallots());
        put("ranked", spec.ranked() == null ? null : spec.ranked().word());
        put("poll", spec.poll() == null ? null : spec.poll().word());
        put("close", spec.close() == null ? null : spec.close().word());
        put("deadline", spec.deadline());
        put("rounds", spec.rounds());
        put("tieBreak", spec.tieBreak() == null ? null : spec.tieBreak().word());
        put("onNoDecision", spec.onNoDecision());
        put("candidates", spec.candidates());
        put("check.task", spec.check() == null ? null : spec.check().task());
        put("ballot.task", spec.ballot() == null ? null : spec.ballot().task());
        var ballots = spec.ballots();
        if (ballots != null) {
            put("ballots.revote", ballots.revote());
            put("ballots.own", ballots.own() == null ? null : ballots.own().word());
        }
    }

    private void people(ConsensusSpec spec) {
        var voters = spec.voters();
        if (voters != null) {
            put("voters.types", join(voters.types()));
            put("voters.max", voters.max());
            put("voters.pick", voters.pick() == null ? null : voters.pick().word());
            select("voters.selector", voters.selector());
        }
        var weights = spec.weights();
        if (weights != null) {
            // This release learns no weights; the condition ConsensusReady says so.
            put("weights.by",
                    weights.by() == null || weights.by() == WeightsSpec.By.LEARNED ? null : weights.by().word());
            put("weights.queen", text(weights.queen()));
            put("weights.maxShare", text(weights.maxShare()));
            weights.types().forEach((type, weight) -> put("weights.types." + type, text(weight)));
        }
        var veto = spec.veto();
        if (veto != null) {
            put("veto.by", veto.by() == null ? null : veto.by().word());
            put("veto.window", veto.window());
            select("veto.selector", veto.selector());
        }
    }

    private void select(String path, @Nullable AgentSelector selector) {
        if (selector != null) {
            put(path + ".name", selector.name());
            selector.matchLabels().forEach((label, value) -> put(path + ".matchLabels." + label, value));
        }
    }

    private void put(String field, @Nullable Object value) {
        if (value != null) {
            fields.put(field, value.toString());
        }
    }

    private static @Nullable String text(@Nullable BigDecimal number) {
        return number == null ? null : number.toPlainString();
    }

    private static @Nullable String join(@Nullable List<String> words) {
        return words == null ? null : String.join(",", words);
    }
}
