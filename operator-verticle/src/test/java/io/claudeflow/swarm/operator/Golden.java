package io.claudeflow.swarm.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmMemory;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Runs golden tests: folders with an {@code in.yaml} below {@code src/test/resources/golden}. One folder of a kind is the whole example, with
 * its {@code out.yaml}; the others can have a {@code changes.txt} instead: how their output differs from that of the example, once their
 * cluster has its name. With the system property {@code golden.write} the outputs are written instead of compared.
 */
public final class Golden {
    /** The images in the expected outputs. */
    public static final Images IMAGES = new Images("operator:1", "hivemind:1", "agent:1", "gateway:1", "neural:1",
            "neural-gpu:1", "autoscaler:1", "llama:1",
            Map.of(MemoryBackend.HAZELCAST, "member:1", MemoryBackend.REDIS, "redis:1", MemoryBackend.ETCD, "etcd:1"),
            "IfNotPresent");
    /** The swarm in the inputs. */
    public static final SwarmId SWARM = new SwarmId("lab", "research-swarm", "11111111-1111-1111-1111-111111111111",
            "");

    private static final Path ROOT = Path.of("src/test/resources/golden");
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    static {
        YAML.registerKubernetesResource(SwarmCluster.class);
        YAML.registerKubernetesResource(SwarmAgent.class);
        YAML.registerKubernetesResource(SwarmTask.class);
        YAML.registerKubernetesResource(SwarmMemory.class);
    }

    private Golden() {}

    /** One test for each folder below {@code kind}. */
    public static Stream<DynamicTest> cases(String kind, Function<List<HasMetadata>, List<?>> desired) {
        return cases(kind, "", desired);
    }

    /** One test for each folder below {@code kind}; {@code example} has the whole output. */
    public static Stream<DynamicTest> cases(String kind, String example, Function<List<HasMetadata>, List<?>> desired) {
        try (var folders = Files.list(ROOT.resolve(kind))) {
            return folders.sorted()
                    .toList()
                    .stream()
                    .map(folder -> DynamicTest.dynamicTest(folder.getFileName().toString(),
                            () -> check(folder, folder.resolveSibling(example), desired)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void check(Path folder, Path example, Function<List<HasMetadata>, List<?>> desired)
            throws IOException {
        var in = read(folder.resolve("in.yaml"));
        var actual = desired.apply(in).stream().map(YAML::asYaml).collect(Collectors.joining());
        if (folder.equals(example) || !Files.exists(example.resolve("in.yaml"))) {
            compare(folder.resolve("out.yaml"), actual);
        } else {
            var cluster = one(in, SwarmCluster.class).getMetadata();
            var like = one(read(example.resolve("in.yaml")), SwarmCluster.class).getMetadata();
            var renamed = actual.replaceAll("\\b" + cluster.getName() + "\\b", like.getName())
                    .replaceAll("\\b" + cluster.getNamespace() + "\\b", like.getNamespace())
                    .replace(cluster.getUid(), like.getUid());
            compare(folder.resolve("changes.txt"),
                    ObjectDifference.of(maps(Files.readString(example.resolve("out.yaml"))), maps(renamed)));
        }
    }

    private static void compare(Path file, String actual) throws IOException {
        if (System.getProperty("golden.write") != null) {
            Files.writeString(file, actual);
        }
        assertEquals(Files.readString(file), actual, () -> file + " (-Dgolden.write writes it anew)");
    }

    private static List<Map<?, ?>> maps(String yaml) {
        return documents(yaml).<Map<?, ?>>map(document -> YAML.unmarshal(document, Map.class)).toList();
    }

    private static Stream<String> documents(String yaml) {
        return Stream.of(yaml.split("(?m)^---\n", -1)).filter(document -> !document.isBlank());
    }

    /** The documents of a file. */
    public static List<HasMetadata> read(Path file) throws IOException {
        return documents(Files.readString(file)).<HasMetadata>map(YAML::unmarshal).toList();
    }

    /** The only object of that kind. */
    public static <T extends HasMetadata> T one(List<HasMetadata> objects, Class<T> kind) {
        return all(objects, kind).getFirst();
    }

    public static <T extends HasMetadata> List<T> all(List<HasMetadata> objects, Class<T> kind) {
        return objects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
