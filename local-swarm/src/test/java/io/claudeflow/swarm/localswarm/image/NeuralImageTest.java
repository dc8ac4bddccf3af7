package io.claudeflow.swarm.localswarm.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.process.SearchPath;
import io.claudeflow.swarm.local.kubelet.Image;
import io.claudeflow.swarm.localswarm.image.agent.LocalAgent;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The image swarm-neural starts the same program on a cluster and in a local swarm. */
class NeuralImageTest {
    private static final Path ENTRY_POINT = Path.of("../k8s/images/neural-or-gateway");
    private static final String GATEWAY = "io.claudeflow.swarm.gateway.Main";
    private static final String NEURAL = "io.claudeflow.swarm.neural.Main";

    record Pod(Map<String, String> variables, String mainClass, String verticle) {}

    /** The gateway's variable is written out, because released operators set it under this name. */
    static Stream<Pod> pods() {
        return Stream.of(new Pod(Map.of("NEURAL_GATEWAY", "{\"models\": {}}"), GATEWAY, "ModelGatewayVerticle"),
                new Pod(Map.of("NEURAL_GATEWAY", ""), GATEWAY, "ModelGatewayVerticle"),
                new Pod(Map.of(), NEURAL, "NeuralVerticle"),
                new Pod(Map.of(LlmVariables.GATEWAY_URL, "http://gateway"), NEURAL, "NeuralVerticle"),
                new Pod(Map.of(LlmVariables.SOURCE, "http://models/a.gguf"), NEURAL, "DownloadVerticle"));
    }

    /** The shell stands in for Java. It has to keep the process ID, because only that process gets the kubelet's SIGTERM. */
    @ParameterizedTest
    @MethodSource("pods")
    void theEntryPointBecomesItsCommandWithTheMainClass(Pod pod) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(ENTRY_POINT.toString(), "sh", "-c", "printf '%s\\n' $$ \"$@\"", "java",
                "-Dname=two words").redirectErrorStream(true);
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().putAll(pod.variables());

        var process = builder.start();

        assertEquals(List.of(String.valueOf(process.pid()), "-Dname=two words", pod.mainClass()),
                process.inputReader().lines().toList());
        assertEquals(0, process.waitFor());
    }

    @ParameterizedTest
    @MethodSource("pods")
    void aLocalSwarmMakesTheSameChoice(Pod pod) {
        var image = assertInstanceOf(Image.Service.class,
                ImageTable
                        .of(new LocalAgent("/w", "/bin", "/home"), new SearchPath(List.of()), Path.of("unused"),
                                List.of())
                        .get("claudeflow/swarm-neural"));
        var environment = Environment.of(pod.variables());

        assertEquals(pod.mainClass(), image.mainClass().apply(environment));
        assertEquals(pod.verticle(), image.verticle().apply(environment).getClass().getSimpleName());
    }
}
