package io.claudeflow.swarm.operator.cluster.status;

import io.claudeflow.swarm.api.v1alpha1.cluster.NetworkSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.spec.ClusterNames;
import java.util.ArrayList;
import java.util.List;

/** Warns of settings that give scripts more access than their author may expect. They do not affect Ready. */
final class AccessConditions {
    private AccessConditions() {}

    static List<ConditionState> of(SwarmClusterSpec spec, ClusterNames names) {
        var conditions = new ArrayList<ConditionState>();
        var accounts = new ArrayList<String>();
        if (spec.agentsUseKubernetes()) {
            accounts.add(names.agentAccount());
        }
        if (spec.jobsUseKubernetes()) {
            accounts.add(names.jobAccount());
        }
        if (!accounts.isEmpty()) {
            conditions.add(ConditionState.yes(ConditionCatalog.KUBERNETES_ACCESS, ConditionCatalog.TOKEN_MOUNTED,
                    "Scripts and models' shells outside a sandbox act as the ServiceAccount "
                            + String.join(" or ", accounts)
                            + ". A Role that reads this namespace's Secrets gives them the keys of providers and of the swarm itself."));
        }
        var network = spec.network();
        if (network != null && network.dns() == NetworkSpec.Dns.CLUSTER && network.leavesEgressOpen()) {
            conditions.add(ConditionState.no(ConditionCatalog.DNS_LIMITED, ConditionCatalog.INVALID,
                    "spec.network.dns has no effect while all addresses are allowed; set spec.network.egress to closed, or to a list of rules."));
        }
        return conditions;
    }
}
