package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.operator.shared.spec.ResourceRequests;
import io.claudeflow.swarm.spec.ClusterNames;
import io.claudeflow.swarm.spec.LanguageModels;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;

/** Objects of a swarm's local language model, which llama.cpp's llama-server runs. If the spec drops it, it is scaled to 0. */
final class LocalModelObjects {
    private static final String DATA = "/data";
    private static final String FILE = DATA + "/model.gguf";
    private static final Quantity VOLUME = new Quantity("10Gi");

    private LocalModelObjects() {}

    static List<HasMetadata> desired(SwarmCluster cluster, ClusterNames names, Images images,
            ObservedResources observed) {
        var model = new LanguageModels(cluster.getSpec()).local();
        if (model.isEmpty() && observed.llm() == null) {
            return List.of();
        }
        // The gateway reads the progress of the download from a pod that is not ready yet.
        var service = ClusterObjects.service(cluster, names.llm(), Labels.LLM, "http", MeshPorts.LLM, true);
        var pod = pod(model.orElse(new LanguageModels.Local("", 0)), images,
                PodParts.self(names, cluster.getMetadata().getUid()));
        var pods = ClusterObjects.podTemplate(Labels.of(names.cluster(), Labels.LLM, Labels.CLUSTER_OPERATOR), pod);
        return List.of(service, ClusterObjects.statefulSet(cluster, names.llm(), Labels.LLM, names.llm(),
                model.isPresent() ? 1 : 0, pods, List.of(ClusterObjects.claim(cluster, Labels.LLM, VOLUME))));
    }

    private static PodSpec pod(LanguageModels.Local model, Images images, List<EnvVar> self) {
        var common = new ContainerBuilder().withImage(images.llm())
                .withImagePullPolicy(images.pullPolicy())
                .withEnv(self)
                .withVolumeMounts(PodParts.scratchMount(), PodParts.mount("data", DATA))
                .withResources(ResourceRequests.NEURAL.requirements())
                .withSecurityContext(PodParts.containerSecurity())
                .build();
        // A missing program or image shows before the long download.
        var check = common.edit().withName("check").withArgs("--version").build();
        var download = common.edit()
                .withName("download")
                .withImage(images.neural())
                .addToEnv(PodParts.env(LlmVariables.SOURCE, model.source()), PodParts.env(LlmVariables.FILE, FILE))
                .build();
        var server = common.edit()
                .withName(Labels.LLM)
                .withArgs("--model", FILE, "--host", "$(" + MeshVariables.POD_IP + ")", "--port",
                        String.valueOf(MeshPorts.LLM), "--ctx-size",
                        String.valueOf(model.context() * model.slots()), "--parallel", String.valueOf(model.slots()),
                        "--jinja", "--no-webui")
                .withPorts(PodParts.port("http", MeshPorts.LLM))
                .withReadinessProbe(
                        PodParts.readiness(MeshPorts.LLM).edit().editHttpGet().withPath("/health").endHttpGet().build())
                .withResources(ResourceRequests.LLM.requirements())
                .build();
        return PodParts.withoutApiAccess().withInitContainers(check, download).withContainers(server).build();
    }
}
