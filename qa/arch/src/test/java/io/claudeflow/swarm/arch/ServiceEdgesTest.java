package io.claudeflow.swarm.arch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The edges between services that class files do not show: names in strings and resources, reflection, and shared images. */
class ServiceEdgesTest {
    private static final Path ROOT = Path.of(System.getProperty("repository.root"));
    private static final Pattern PACKAGE_OF_SERVICE = Pattern.compile("io[./]claudeflow[./]swarm[./]("
            + House.SERVICES.stream().map(House.Module::name).collect(Collectors.joining("|")) + ")\\b");

    /** The classes of services that may load a class by its name, with the reason. */
    private static final Map<String, String> LOAD_BY_NAME = Map.of(House.ROOT + ".neural.adapter.onnx.NativeApi",
            "it reads a field of a library's class that is not public");

    static List<House.Module> services() {
        return House.SERVICES;
    }

    @ParameterizedTest
    @MethodSource("services")
    void noFileOfAServiceNamesAnotherService(House.Module service) throws IOException {
        try (var files = Files.walk(ROOT.resolve(service.folder()).resolve("src/main"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                // This encoding can read every byte, and some resources are binary.
                var named = servicesIn(Files.readString(file, StandardCharsets.ISO_8859_1));
                assertTrue(Set.of(service.name()).containsAll(named),
                        () -> ROOT.relativize(file) + " names " + named + "; services speak through mesh-api");
            }
        }
    }

    /** A name that is put together at run time is in no file. */
    @Test
    void onlyTheListedClassesOfServicesLoadAClassByItsName() {
        var loading = House.CLASSES.stream()
                .filter(type -> !servicesIn(type.getName()).isEmpty() && House.WRITTEN_BY_US.test(type))
                .filter(ServiceEdgesTest::loadsByName)
                .map(JavaClass::getName)
                .collect(Collectors.toSet());

        assertEquals(LOAD_BY_NAME.keySet(), loading);
    }

    /** The operator needs the name of the model gateway's main class, because the gateway shares the image of the neural service. */
    @Test
    void theContractsNameOnlyTheModelGateway() throws IOException {
        var named = new HashMap<String, Set<String>>();
        try (var files = Files.walk(ROOT.resolve("libs/mesh-api/src/main/java"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                named.put(file.getFileName().toString(), servicesIn(Files.readString(file)));
            }
        }
        named.values().removeIf(Set::isEmpty);

        assertEquals(Map.of("GatewayProtocol.java", Set.of("gateway")), named);
    }

    @Test
    void aNameInAStringOrAPathIsFound() {
        assertEquals(Set.of("gateway", "memory"), servicesIn("""
                Class.forName("io.claudeflow.swarm.gateway.ModelGatewayVerticle");
                getResource("/io/claudeflow/swarm/memory/Main.class");
                import io.claudeflow.swarm.mesh.neural.NeuralChannels;
                """));
    }

    private static Set<String> servicesIn(String text) {
        return PACKAGE_OF_SERVICE.matcher(text).results().map(name -> name.group(1)).collect(Collectors.toSet());
    }

    private static boolean loadsByName(JavaClass type) {
        return type.getAccessesFromSelf()
                .stream()
                .anyMatch(access -> access.getTargetOwner().getPackageName().startsWith("java.lang")
                        && Set.of("forName", "loadClass", "findClass").contains(access.getName()));
    }
}
