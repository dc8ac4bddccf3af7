package io.claudeflow.swarm.operator.mesh.job;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.mesh.ledger.PodTerminations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Informers for the Jobs of the swarm's tasks and for their pods. Reports each deleted pod by UID. Any thread. */
final class JobCaches {
    private final InformerEventSource<Job, SwarmTask> jobs;
    private final JobPods pods;

    JobCaches(String cluster, EventSourceContext<SwarmTask> context, PodTerminations ends) {
        jobs = new InformerEventSource<>(watched(Job.class, cluster, "jobs"), context);
        pods = new JobPods(cluster, context, ends);
    }

    private static <R extends HasMetadata> InformerEventSourceConfiguration<R> watched(Class<R> kind,
            String cluster, String name) {
        return InformerEventSourceConfiguration.from(kind, SwarmTask.class)
                .withName(name)
                .withLabelSelector(Labels.COMPONENT + "=" + Labels.JOB + "," + Labels.CLUSTER + "=" + cluster)
                .withInformerListLimit(KubernetesClients.PAGE)
                .withNamespacesInheritedFromController()
                .withSecondaryToPrimaryMapper(JobCaches::task)
                .build();
    }

    private static Set<ResourceID> task(HasMetadata object) {
        var about = object.getMetadata().getAnnotations();
        var name = about == null ? null : about.get(Labels.TASK_NAME);
        return name == null ? Set.of() : Set.of(new ResourceID(name, object.getMetadata().getNamespace()));
    }

    List<InformerEventSource<?, SwarmTask>> sources() {
        return List.of(jobs, pods);
    }

    List<Job> jobs(SwarmTask task) {
        return of(task, jobs.getSecondaryResources(task));
    }

    List<Pod> pods(SwarmTask task) {
        return of(task, pods.getSecondaryResources(task));
    }

    /** Filters by UID: an earlier task of the same name may have left Jobs. */
    private static <R extends HasMetadata> List<R> of(SwarmTask task, Collection<R> found) {
        var uid = task.ledgerUid();
        return found.stream().filter(object -> uid.equals(object.getMetadata().getLabels().get(Labels.TASK))).toList();
    }

    Stream<Pod> allPods() {
        return pods.list();
    }

    /** Puts a created Job into the cache until the watch delivers it. */
    void made(SwarmTask task, Job job) {
        jobs.handleRecentResourceCreate(ResourceID.fromResource(task), job);
    }

    private static final class JobPods extends InformerEventSource<Pod, SwarmTask> {
        private final PodTerminations ends;

        JobPods(String cluster, EventSourceContext<SwarmTask> context, PodTerminations ends) {
            super(watched(Pod.class, cluster, "job-pods"), context);
            this.ends = ends;
        }

        @Override
        public void onDelete(Pod pod, boolean finalStateUnknown) {
            super.onDelete(pod, finalStateUnknown);
            ends.gone(pod.getMetadata().getUid());
        }
    }
}
