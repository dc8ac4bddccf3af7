package io.claudeflow.swarm.operator.cluster.adapter.monitoring;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.MonitoringSpec;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjects;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.claudeflow.swarm.operator.shared.adapter.kube.ServerSideApply;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.identity.MetricsPort;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.spec.ClusterDefaults;
import io.claudeflow.swarm.spec.monitoring.Dashboards;
import io.claudeflow.swarm.spec.monitoring.SwarmRules;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Nameable;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a swarm's alert rules and dashboards wherever a Prometheus or a Grafana looks for them. Nothing announces that one of these was
 * installed, so each swarm is looked at again after {@link #interval}. Blocks; one thread for each swarm.
 */
public final class MonitoringSync {
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Duration PER_SWARM = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(MonitoringSync.class);
    private static final String TYPE = ConditionCatalog.MONITORING_READY;
    private static final ResourceDefinitionContext PROMETHEUS_RULE = new ResourceDefinitionContext.Builder()
            .withGroup("monitoring.coreos.com")
            .withVersion("v1")
            .withKind("PrometheusRule")
            .withPlural("prometheusrules")
            .withNamespaced(true)
            .build();
    private static final String API_VERSION = PROMETHEUS_RULE.getGroup() + "/" + PROMETHEUS_RULE.getVersion();
    /** A condition's message has a limit. */
    private static final int SHOWN_PROBLEMS = 3;

    private final MonitoringSettings settings;
    private final Clock clock;
    private final Map<String, Synced> synced = new ConcurrentHashMap<>();

    private record Synced(Wanted wanted, Instant at, Optional<ConditionState> condition) {}

    /** All of a spec that the objects depend on. */
    private record Wanted(@Nullable MonitoringSpec monitoring, int replicas) {}

    public MonitoringSync(MonitoringSettings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
    }

    /** The time between two looks at a swarm that has not changed. It grows with their number, so that an idle operator's work does not. */
    public static Duration interval(long swarms) {
        return Collections.max(List.of(INTERVAL, PER_SWARM.multipliedBy(swarms)));
    }

    /** Brings the objects up to date if that is due, and returns MonitoringReady; empty: the spec asks for no monitoring. */
    public Optional<ConditionState> sync(SwarmCluster cluster, KubernetesClient client) {
        var wanted = new Wanted(cluster.getSpec().monitoring(), ClusterDefaults.hivemindReplicas(cluster));
        var last = synced.get(cluster.getMetadata().getUid());
        if (cluster.isMarkedForDeletion()) {
            return last == null ? Optional.empty() : last.condition();
        }
        if (last == null || !last.wanted().equals(wanted)
                || last.at().plus(INTERVAL.dividedBy(2)).isBefore(clock.instant())) {
            last = new Synced(wanted, clock.instant(), apply(cluster, client));
            synced.put(cluster.getMetadata().getUid(), last);
        }
        return last.condition();
    }

    /**
     * A swarm is gone. Kubernetes deletes the objects that it owns, but not its rules in the bundled Prometheus.
     *
     * @param replaced a new swarm has its name, and therefore overwrites those rules
     */
    public void forget(SwarmCluster cluster, boolean replaced, KubernetesClient client) {
        synced.remove(cluster.getMetadata().getUid());
        if (!replaced) {
            var _ = BundledMonitoring.write(client, cluster, null);
        }
    }

    private Optional<ConditionState> apply(SwarmCluster cluster, KubernetesClient client) {
        var spec = cluster.getSpec().monitoring();
        boolean asked = spec != null && spec.on();
        boolean dashboards = spec != null && asked && Boolean.TRUE.equals(spec.dashboardEnabled());
        var rules = spec == null || asked ? SwarmRules.of(cluster, settings.runbooks()) : null;
        var readers = new ArrayList<String>();
        try {
            if (BundledMonitoring.write(client, cluster, rules)) {
                readers.add("ConfigMap " + BundledMonitoring.NAMESPACE + "/" + BundledMonitoring.RULES);
            }
            var meta = meta(cluster, "alerts");
            if (client.getApiResources(API_VERSION) != null) {
                keep(client.genericKubernetesResources(PROMETHEUS_RULE).inNamespace(meta.getNamespace()), cluster,
                        prometheusRule(meta, rules), asked, rule -> rule.getAdditionalProperties().get("spec"));
                readers.add("PrometheusRule " + meta.getName());
            }
            keep(client.configMaps().inNamespace(meta.getNamespace()), cluster, dashboards(cluster, dashboards),
                    dashboards, ConfigMap::getData);
        } catch (KubernetesClientException e) {
            LOG.atDebug().setCause(e).log("monitoring objects not written");
            var said = ApplyResult.words(e);
            return Optional.of(ConditionState.no(TYPE, ConditionCatalog.NOT_WRITTEN,
                    "The alert rules or dashboards could not be written, and are tried again later: " + said))
                    .filter(_ -> asked);
        }
        return rules == null || !asked ? Optional.empty() : Optional.of(condition(cluster, rules, readers, dashboards));
    }

    private ConditionState condition(SwarmCluster cluster, SwarmRules rules, List<String> readers, boolean dashboards) {
        var problems = Stream.concat(MetricsPort.problem(cluster.getSpec()).stream(), rules.problems().stream())
                .toList();
        if (!problems.isEmpty()) {
            return ConditionState.no(TYPE, ConditionCatalog.INVALID_MONITORING,
                    problems.stream().limit(SHOWN_PROBLEMS).collect(Collectors.joining(" "))
                            + (problems.size() > SHOWN_PROBLEMS ? " 'swarm monitoring rules' lists the others." : ""));
        }
        var also = dashboards ? " The dashboards are in ConfigMap " + meta(cluster, "dashboards").getName() + "." : "";
        if (!readers.isEmpty()) {
            return ConditionState.yes(TYPE, ConditionCatalog.RULES_WRITTEN,
                    "The alert rules are in " + String.join(" and ", readers) + "." + also);
        }
        return settings.local()
                ? ConditionState.yes(TYPE, ConditionCatalog.METRICS_ONLY,
                        "The pods serve metrics. 'swarm up --monitoring' also runs a Prometheus with the alert rules.")
                : ConditionState.no(TYPE, ConditionCatalog.NO_PROMETHEUS,
                        "No Prometheus gets the alert rules: install the Prometheus operator, or run"
                                + " deploy-hivemind-operator.sh --with-monitoring. For another Prometheus,"
                                + " 'swarm monitoring rules' prints them." + also);
    }

    /** Creates, updates or deletes an object that the swarm owns. */
    private static <T extends HasMetadata> void keep(Nameable<? extends Resource<T>> kind, SwarmCluster cluster,
            T desired, boolean wanted, Function<T, @Nullable Object> content) {
        var resource = kind.withName(desired.getMetadata().getName());
        var present = resource.get();
        if (present != null && !Owner.controls(cluster, present)) {
            if (wanted) {
                throw new KubernetesClientException(desired.getKind() + " " + desired.getMetadata().getName()
                        + " exists and belongs to something else; delete or rename it.");
            }
        } else if (!wanted) {
            if (present != null) {
                resource.delete();
            }
        } else if (present == null || !Objects.equals(content.apply(present), content.apply(desired))
                || !present.getMetadata()
                        .getLabels()
                        .entrySet()
                        .containsAll(desired.getMetadata().getLabels().entrySet())) {
            resource.patch(ServerSideApply.as(Labels.CLUSTER_OPERATOR), desired);
        }
    }

    private ObjectMeta meta(SwarmCluster cluster, String suffix) {
        var meta = ClusterObjects.meta(cluster, cluster.getMetadata().getName() + "-" + suffix, Labels.SWARM);
        settings.labels().forEach(meta.getLabels()::putIfAbsent);
        return meta;
    }

    private static GenericKubernetesResource prometheusRule(ObjectMeta meta, @Nullable SwarmRules rules) {
        return new GenericKubernetesResourceBuilder().withApiVersion(API_VERSION)
                .withKind(PROMETHEUS_RULE.getKind())
                .withMetadata(meta)
                .addToAdditionalProperties("spec",
                        rules == null ? Map.of() : Json.MAPPER.convertValue(rules.file(), Map.class))
                .build();
    }

    private ConfigMap dashboards(SwarmCluster cluster, boolean wanted) {
        var meta = meta(cluster, "dashboards");
        meta.getLabels().put("grafana_dashboard", "1");
        return new ConfigMapBuilder().withMetadata(meta)
                .withData(wanted ? Dashboards.of(meta.getNamespace(), cluster.getMetadata().getName()) : Map.of())
                .build();
    }
}
