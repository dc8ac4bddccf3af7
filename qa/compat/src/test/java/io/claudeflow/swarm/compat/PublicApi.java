package io.claudeflow.swarm.compat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.protobuf.Descriptors;
import com.google.protobuf.GeneratedFile;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds the parts of the public API: the types on the class path, and the CRDs and OpenAPI files of a checkout. */
final class PublicApi {
    static final YAMLMapper YAML = new YAMLMapper();
    /** One type of each module whose types are public: swarm-api and mesh-api. */
    private static final List<Class<?>> MODULES = List.of(SwarmTask.class, TaskSpec.class);

    private PublicApi() {}

    static Surface of(Path checkout) throws IOException, ReflectiveOperationException, URISyntaxException {
        var surface = new Surface();
        for (var module : MODULES) {
            var location = Path.of(module.getProtectionDomain().getCodeSource().getLocation().toURI());
            if (Files.isDirectory(location)) {
                types(location, surface);
            } else {
                try (var jar = FileSystems.newFileSystem(location)) {
                    types(jar.getPath("/"), surface);
                }
            }
        }
        for (var file : files(checkout.resolve("k8s/crds"), ".yaml")) {
            Definitions.read(YAML.readTree(file.toFile()), surface);
        }
        try (var modules = Files.list(checkout)) {
            for (var module : modules.filter(one -> Files.isDirectory(one.resolve("src/main/resources"))).toList()) {
                for (var file : files(module.resolve("src/main/resources"), "openapi.yaml")) {
                    HttpApis.read(module.getFileName().toString(), YAML.readTree(file.toFile()), surface);
                }
            }
        }
        return surface;
    }

    private static void types(Path classes, Surface surface) throws IOException, ReflectiveOperationException {
        for (var file : files(classes, ".class")) {
            var name = classes.relativize(file).toString().replaceFirst("\\.class$", "").replaceAll("[/\\\\]", ".");
            var type = Class.forName(name, false, PublicApi.class.getClassLoader());
            if (GeneratedFile.class.isAssignableFrom(type)) {
                var descriptor = (Descriptors.FileDescriptor) type.getMethod("getDescriptor").invoke(null);
                GrpcProtocols.read(descriptor.toProto(), surface);
            } else if (!isGenerated(type)) {
                JavaTypes.read(type, surface);
            }
        }
    }

    /** The packages that protoc writes end with the version of their protocol. Only the base classes for servers in them are not generated. */
    private static boolean isGenerated(Class<?> type) {
        return type.getPackageName().matches(".*\\.v[0-9]+") && !type.getNestHost().getName().endsWith("Service");
    }

    static List<Path> files(Path folder, String ending) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }
}
