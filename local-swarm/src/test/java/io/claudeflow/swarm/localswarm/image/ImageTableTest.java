package io.claudeflow.swarm.localswarm.image;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.process.SearchPath;
import io.claudeflow.swarm.local.kubelet.Image;
import io.claudeflow.swarm.localswarm.image.agent.LocalAgent;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.operator.shared.identity.Images;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ImageTableTest {
    private static final LocalAgent AGENT = new LocalAgent("/w", "/bin", "/home");
    private static final SearchPath NOWHERE = new SearchPath(List.of());

    @Test
    void everyImageThatTheOperatorRendersIsKnown() {
        var release = Images.ofRelease();
        var rendered = Set.of(Image.repository(release.operator()), Image.repository(release.hivemind()),
                Image.repository(release.agent()), Image.repository(release.memoryGateway()),
                Image.repository(release.neural()), Image.repository(release.autoscaler()),
                Image.repository(release.llm()),
                Image.repository(release.memoryServer(MemoryBackend.HAZELCAST)),
                Image.repository(release.memoryServer(MemoryBackend.REDIS)),
                Image.repository(release.memoryServer(MemoryBackend.ETCD)));
        assertEquals(rendered, ImageTable.of(AGENT, NOWHERE, Path.of("unused"), List.of(), Map.of()).keySet());
    }

    @Test
    void mainClassesAreThere() {
        ImageTable.of(AGENT, NOWHERE, Path.of("unused"), List.of(), Map.of())
                .values()
                .stream()
                .filter(Image.Service.class::isInstance)
                .map(Image.Service.class::cast)
                .forEach(image -> assertAll(
                        () -> Class.forName(image.mainClass(), false, getClass().getClassLoader())
                                .getMethod("main", String[].class)));
    }

    @Test
    void podsGetTheLaunchersOptionsButTheirOwnHeap() {
        var arguments = ImageTable.jvmArguments();
        assertTrue(arguments.containsAll(List.of("-XX:+UseSerialGC", "--add-opens", "java.base/java.lang=ALL-UNNAMED")),
                arguments::toString);
        assertFalse(arguments.stream().anyMatch(argument -> argument.startsWith("-Xm") || argument.contains("${")),
                arguments::toString);
    }

    @Test
    void theAotCacheOfThisProcessServesPodsToo() {
        var image = assertInstanceOf(Image.Service.class,
                ImageTable.of(AGENT, NOWHERE, Path.of("unused"), List.of("-cp", "x", "-XX:AOTCache=/c.aot"), Map.of())
                        .get("claudeflow/swarm-agent"));
        assertTrue(image.jvmArguments().containsAll(List.of("-XX:AOTCache=/c.aot", "-Dswarm.agent.workspace=/w")));
    }

    @Test
    void whereThereIsNoEtcdItIsSaidWhatToInstall() {
        var etcd = assertInstanceOf(Image.Program.class,
                ImageTable.of(AGENT, NOWHERE, Path.of("unused"), List.of(), Map.of()).get("quay.io/coreos/etcd"));
        var missing = assertThrows(SwarmException.class, etcd.bundled()::get);
        assertTrue(missing.getMessage().contains("install etcd"), missing::getMessage);
    }
}
