package io.claudeflow.swarm.operator.mesh.report;

import static io.claudeflow.swarm.api.v1alpha1.cluster.Topology.RING;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.SetMembership;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.SetTopology;
import io.claudeflow.swarm.mesh.hivemind.SwarmModels;
import io.claudeflow.swarm.mesh.hivemind.Topology;
import io.claudeflow.swarm.operator.mesh.decision.ConsensusSettings;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import io.claudeflow.swarm.operator.mesh.ledger.InitialSyncGate;
import io.claudeflow.swarm.operator.shared.spec.AgentTypeAllocation;
import io.claudeflow.swarm.spec.ClusterDefaults;
import io.claudeflow.swarm.spec.LanguageModels;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the SwarmCluster's replica count, topology and consensus settings to the ledger, once and on change. Confined to the reconciler.
 */
final class ClusterSettingsSync {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterSettingsSync.class);

    private final HivemindClient hivemind;
    private final InitialSyncGate gate;
    private volatile @Nullable Integer replicas;
    private volatile @Nullable Places places;

    private record Places(Topology topology, List<String> ringOrder, DecisionSettings consensus, SwarmModels models) {
        static Places of(SwarmCluster cluster) {
            var spec = cluster.getSpec();
            return new Places(switch (spec.topology()) {
                case MESH -> Topology.MESH;
                case HIERARCHICAL -> Topology.HIERARCHICAL;
                case RING -> Topology.RING;
                case STAR -> Topology.STAR;
            }, spec.topology() == RING ? AgentTypeAllocation.ring(spec) : List.of(), ConsensusSettings.of(spec),
                    new LanguageModels(spec).names());
        }
    }

    ClusterSettingsSync(HivemindClient hivemind, InitialSyncGate gate) {
        this.hivemind = hivemind;
        this.gate = gate;
    }

    /** False: retry. True also while the gate is closed: the gate's opening triggers a reconciliation. */
    boolean tell(SwarmCluster cluster) {
        if (!gate.open()) {
            return true;
        }
        long generation = cluster.getMetadata().getGeneration();
        try {
            int wanted = ClusterDefaults.hivemindReplicas(cluster);
            if (!Integer.valueOf(wanted).equals(replicas)) {
                ask(cluster, new SetMembership(wanted, generation));
                replicas = wanted;
            }
            var next = Places.of(cluster);
            if (!next.equals(places)) {
                ask(cluster, new SetTopology(next.topology(), next.ringOrder(),
                        next.consensus(), generation, next.models()));
                places = next;
            }
            return true;
        } catch (SwarmException e) {
            LOG.atDebug().setCause(e).log("the hive-mind could not be told what the spec asks of it; trying again");
            return false;
        }
    }

    private void ask(SwarmCluster cluster, HivemindCommand command) {
        hivemind.ask(command, TraceContext.ofUid(cluster.getMetadata().getUid()));
    }
}
