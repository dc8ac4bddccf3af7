package io.claudeflow.swarm.localswarm.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.process.SearchPath;
import io.claudeflow.swarm.local.kubelet.Image;
import io.claudeflow.swarm.localswarm.image.agent.LocalAgent;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The image swarm-neural starts the same programs on a cluster and in a local swarm. */
class NeuralImageTest {
    private static Image.Service image() {
        return assertInstanceOf(Image.Service.class,
                ImageTable
                        .of(new LocalAgent("/w", "/bin", "/home"), new SearchPath(List.of()), Path.of("unused"),
                                List.of(), Map.of())
                        .get("claudeflow/swarm-neural"));
    }

    private static String verticle(Image.Service service, Map<String, String> variables) {
        return service.verticle().apply(Environment.of(variables)).getClass().getSimpleName();
    }

    @Test
    void withoutAnArgumentItStartsTheNeuralService() throws IOException {
        var defaults = Files.readAllLines(Path.of("../k8s/images/Dockerfile"))
                .stream()
                .filter(line -> line.startsWith("CMD "))
                .toList();

        assertEquals(Collections.nCopies(2, "CMD [\"" + image().mainClass() + "\"]"), defaults, "with and without GPU");
        assertEquals(Optional.empty(), image().namedBy(List.of()));
        assertEquals("NeuralVerticle", verticle(image(), Map.of()));
        assertEquals("DownloadVerticle", verticle(image(), Map.of(LlmVariables.SOURCE, "http://models/a.gguf")));
    }

    @Test
    void theOperatorsArgumentStartsTheModelGateway() {
        var gateway = image().namedBy(List.of(GatewayProtocol.MAIN_CLASS)).orElseThrow();

        assertEquals("ModelGatewayVerticle", verticle(gateway, Map.of()));
    }
}
