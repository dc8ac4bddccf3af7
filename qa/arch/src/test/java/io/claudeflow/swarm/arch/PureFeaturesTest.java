package io.claudeflow.swarm.arch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What a service decides is apart from what it does: its feature packages know no Vert.x but its Future, no Kubernetes client,
 * no JSON and no log. Who acts all the same is named here, with what it needs and why.
 */
class PureFeaturesTest {
    /** What a feature does not need to decide something. */
    private enum Means {
        VERTX("io\\.vertx\\.(?!core\\.(Future|CompositeFuture|Promise|AsyncResult|Handler)$).*"),
        KUBERNETES("io\\.(fabric8\\.kubernetes\\.client\\.(?!CustomResource$)|javaoperatorsdk\\.).*"),
        JSON("com\\.fasterxml\\.jackson\\..*"),
        LOG("org\\.slf4j\\..*");

        private final Pattern types;

        Means(String types) {
            this.types = Pattern.compile(types);
        }
    }

    /**
     * Classes that act.
     *
     * @param classes their names below the root package, as a pattern
     * @param needs   what they use
     * @param because why they are no adapter
     */
    private record Acting(String classes, Set<Means> needs, String because) {
        boolean covers(JavaClass type) {
            return type.getName().substring(House.ROOT.length() + 1).matches(classes);
        }
    }

    private static final List<Acting> ACTING = List.of(
            new Acting("hivemind\\.leader\\..*", Set.of(Means.LOG),
                    "the log tells operators which agents registered or were lost, and what was refused"),
            new Acting("hivemind\\.membership\\.MembershipReconciler.*", Set.of(Means.LOG),
                    "the log tells operators of each change of the group's members, also of failed ones"),

            new Acting("agent\\.(session|executor)\\..*", Set.of(Means.VERTX, Means.LOG),
                    "an agent is two actors, its connection and its steps, each with a Vert.x context and its timers"),
            new Acting("agent\\.(executor\\.)?llm\\..*", Set.of(Means.JSON),
                    "schemas, arguments and the replies of models are JSON of any shape"),
            new Acting("operator\\..*Reconciler.*", Set.of(Means.KUBERNETES, Means.LOG),
                    "reconcilers carry out what was decided"),
            new Acting(
                    "operator\\.cluster\\.(ResourceApplier|ClusterCaches|RetiredVolumes|Rollouts|Upgrades|IssuedAuthority|MemorySecrets|RandomSecret|SecretFiles|SwarmCertificates).*",
                    Set.of(Means.KUBERNETES, Means.LOG),
                    "parts of the reconciler: caches, Secrets, rollouts, volumes of removed replicas"),
            new Acting("operator\\.mesh\\.job\\.(JobCaches|TaskJobs|VariableReader).*", Set.of(Means.KUBERNETES),
                    "parts of the tasks' reconciler: Jobs, claims, their pods, and the values of variables"),
            new Acting("operator\\.mesh\\.job\\.JobLogs.*", Set.of(Means.KUBERNETES, Means.LOG),
                    "a part of the tasks' reconciler that reads a pod's log, and goes on if it cannot save it"),
            new Acting(
                    "operator\\.mesh\\.(schedule\\.(Schedules|ScheduledRun)|task\\.(TaskExpiry|InterruptedJobs|TaskSender|TaskDelivery)).*",
                    Set.of(Means.KUBERNETES),
                    "parts of the tasks' reconciler that create, submit, cancel and delete SwarmTasks"),
            new Acting(
                    "operator\\.mesh\\.template\\.(TemplateRun|Runs|RepositoryRuns|IssuePoll|IssueRuns|WatchedRepository|ReviewPoll|ReviewRun|OpenPullRequests).*",
                    Set.of(Means.KUBERNETES, Means.JSON, Means.LOG),
                    "parts of the tasks' reconciler that create and patch the runs of templates"),
            new Acting("operator\\.mesh\\.delivery\\.(Deliveries|ForgeAccess).*", Set.of(Means.KUBERNETES, Means.LOG),
                    "parts of the tasks' reconciler that read a Secret, and deliver in the background"),
            new Acting("operator\\.mesh\\.feedback\\.FollowUpFeedback.*", Set.of(Means.KUBERNETES, Means.JSON),
                    "a part of the tasks' reconciler that patches the parameters of a follow-up"),
            new Acting("operator\\.backup\\.BackupFile.*", Set.of(Means.JSON), "the manifest of a backup is JSON"),
            new Acting("operator\\.backup\\.BackupWorker.*", Set.of(Means.LOG),
                    "the log tells operators of each backup and restore"),
            new Acting("operator\\.shared\\.retry\\.SyncLoop.*", Set.of(Means.LOG),
                    "a round that fails unexpectedly has no caller to tell"),
            new Acting("operator\\.shared\\.lease\\..*", Set.of(Means.KUBERNETES, Means.LOG),
                    "a lease is an object of the API"),
            new Acting(
                    "operator\\.mesh\\.(ledger\\.(Acknowledgements|LedgerSync|PodTerminations|TaskChangeReader)|report\\.ClusterSettingsSync|memory\\.(MemoryEntrySync|ArtifactSweep|WriteWatch)).*",
                    Set.of(Means.LOG),
                    "loops that continue after a failure, which only the log reports"),
            new Acting("operator\\.mesh\\.agent\\.AgentPod.*", Set.of(Means.KUBERNETES),
                    "the digest of a Pod is over its canonical form, which fabric8 writes"));

    static List<House.Module> services() {
        return House.SERVICES;
    }

    @ParameterizedTest
    @MethodSource("services")
    void featuresArePure(House.Module service) {
        var impure = new TreeSet<String>();
        int seen = 0;
        for (var type : House.CLASSES) {
            if (!isFeature(service, type)) {
                continue;
            }
            seen++;
            var used = used(type);
            ACTING.stream().filter(acting -> acting.covers(type)).forEach(acting -> used.removeAll(acting.needs()));
            if (!used.isEmpty()) {
                impure.add(type.getName() + " uses " + used);
            }
        }
        // The model gateway passes calls on, so nearly all of it is adapters.
        assertTrue(seen > (service.name().equals("gateway") ? 1 : 20),
                service + ": only " + seen + " classes were checked");
        assertEquals("", String.join("\n", impure), "features decide, adapters act");
    }

    @Test
    void everyExceptionIsNeeded() {
        for (var acting : ACTING) {
            var used = House.CLASSES.stream()
                    .filter(acting::covers)
                    .flatMap(type -> used(type).stream())
                    .collect(Collectors.toSet());
            assertEquals(acting.needs(), used.stream().filter(acting.needs()::contains).collect(Collectors.toSet()),
                    acting.classes() + " no longer needs all it is allowed");
        }
    }

    private static Set<Means> used(JavaClass type) {
        var used = EnumSet.noneOf(Means.class);
        for (var dependency : type.getDirectDependenciesFromSelf()) {
            var target = dependency.getTargetClass().getBaseComponentType().getName();
            for (var means : Means.values()) {
                if (means.types.matcher(target).matches()) {
                    used.add(means);
                }
            }
        }
        return used;
    }

    private static boolean isFeature(House.Module service, JavaClass type) {
        var root = House.ROOT + "." + service.name();
        var name = type.getPackageName();
        return name.startsWith(root + ".") && !name.contains(".adapter") && House.WRITTEN_BY_US.test(type);
    }
}
