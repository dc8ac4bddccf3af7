package io.claudeflow.swarm.operator.shared.identity;

import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Container images of this release; a variable of the operator can replace each.
 *
 * @param pullPolicy of every container that the operators create
 */
public record Images(String operator, String hivemind, String agent, String memoryGateway, String neural,
        String neuralGpu, String autoscaler, String llm, Map<MemoryBackend, String> memoryServers, String pullPolicy) {
    public static final String OPERATOR = "claudeflow/swarm-operator";
    public static final String HIVEMIND = "claudeflow/swarm-hivemind";
    public static final String AGENT = "claudeflow/swarm-agent";
    public static final String MEMORY_GATEWAY = "claudeflow/swarm-memory-gateway";
    public static final String NEURAL = "claudeflow/swarm-neural";
    public static final String NEURAL_GPU = "claudeflow/swarm-neural-gpu";
    public static final String AUTOSCALER = "claudeflow/swarm-autoscaler";
    /** llama.cpp's own image, which runs the local language model. */
    public static final String LLAMA_SERVER = "ghcr.io/ggml-org/llama.cpp:server-b9191";
    public static final String PULL_POLICY = "IfNotPresent";

    /** This project's images, tagged with the release, and the third-party images that belong to it. */
    public static Images ofRelease() {
        return new Images(tagged(OPERATOR), tagged(HIVEMIND), tagged(AGENT), tagged(MEMORY_GATEWAY), tagged(NEURAL),
                tagged(NEURAL_GPU), tagged(AUTOSCALER), LLAMA_SERVER,
                memoryServers((_, image) -> image), PULL_POLICY);
    }

    /** The image of each backend; {@code chosen} gets the name of its variable and the release's image. */
    public static Map<MemoryBackend, String> memoryServers(BinaryOperator<String> chosen) {
        return Stream.of(MemoryBackend.values()).collect(Collectors.toUnmodifiableMap(backend -> backend, backend -> {
            var server = backend.server();
            return chosen.apply(server.imageVariable(),
                    server.repository() + ":" + Objects.requireNonNullElse(server.tag(), Release.VERSION));
        }));
    }

    public String memoryServer(MemoryBackend backend) {
        return Objects.requireNonNull(memoryServers.get(backend));
    }

    /** This project does not own its images' names on Docker Hub, so by default they are never pulled from there. */
    public static @Nullable String pullPolicy(String image, @Nullable String configured) {
        return PULL_POLICY.equals(configured) && image.startsWith("claudeflow/") ? "Never" : configured;
    }

    /** The image under its last name in another registry, as deploy/push-images.sh stores it. An empty registry changes nothing. */
    public static String in(String registry, String image) {
        return registry.isEmpty()
                ? image
                : registry.replaceFirst("/*$", "/") + image.substring(image.lastIndexOf('/') + 1);
    }

    /** The repository with the release as its tag. */
    public static String tagged(String repository) {
        return repository + ":" + Release.VERSION;
    }
}
