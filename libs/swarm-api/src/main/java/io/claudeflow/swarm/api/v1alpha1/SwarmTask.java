package io.claudeflow.swarm.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.claudeflow.swarm.api.v1alpha1.schema.KindSchema;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/** One piece of work for a swarm: a script or a prompt, or a graph of them. */
@Group(SwarmApi.GROUP)
@Version(SwarmApi.VERSION)
@Kind("SwarmTask")
@Singular("swarmtask")
@Plural("swarmtasks")
@ShortNames("swt")
@Categories(SwarmApi.CATEGORY)
@SchemaCustomizer(value = KindSchema.class, input = """
        description: One piece of work for a swarm - a script or a prompt, or a graph of them.
        changeable: [priority, suspend, cancel, rerun, budget, unmasked, pullRequest, ttlSecondsAfterFinished]
        changeMessage: >-
          a task that has begun keeps its spec, except priority, suspend, cancel, rerun, budget, unmasked, pullRequest and ttlSecondsAfterFinished; delete it and apply
          it again, or apply it under another name
        """)
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase")
@AdditionalPrinterColumn(name = "Progress", jsonPath = ".status.progress", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "Agent", jsonPath = ".status.assignedAgents[0]")
@AdditionalPrinterColumn(name = "Attempts", jsonPath = ".status.attempts", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "Exit", jsonPath = ".status.exitCode", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "Duration", jsonPath = ".status.duration")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef", priority = 1)
@AdditionalPrinterColumn(name = "Result", jsonPath = ".status.result", priority = 1)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@AdditionalPrinterColumn(name = "Message", jsonPath = ".status.message")
public final class SwarmTask extends CustomResource<SwarmTaskSpec, SwarmTaskStatus> implements Namespaced {
    private static final long serialVersionUID = 1L;

    /**
     * A task is read without its managedFields, which would take two thirds of a cache of hundreds of thousands. An update without them
     * leaves them as they are. Other kinds keep theirs: the operators compare what they have applied by them.
     */
    @Override
    @JsonIgnoreProperties("managedFields")
    public void setMetadata(ObjectMeta metadata) {
        super.setMetadata(metadata);
    }

    /** The UID under which the ledger and the memory know this task. Unlike {@code metadata.uid}, it stays the same in a restore. */
    public String ledgerUid() {
        var restored = getStatus() == null ? null : getStatus().ledgerUid();
        return restored == null ? getMetadata().getUid() : restored;
    }
}
