package io.claudeflow.swarm.compat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.claudeflow.swarm.mesh.agent.v1.AgentProto;
import io.claudeflow.swarm.mesh.peer.v1.PeerProto;
import io.claudeflow.swarm.mesh.task.v1.TaskProto;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds the parts of the public API: the gRPC protocols on the class path, and the CRDs, OpenAPI files and AsyncAPI files of a checkout. */
final class PublicApi {
    static final YAMLMapper YAML = new YAMLMapper();

    private PublicApi() {}

    static Surface of(Path checkout) throws IOException {
        var surface = new Surface();
        for (var protocol : List.of(TaskProto.getDescriptor(), AgentProto.getDescriptor(), PeerProto.getDescriptor())) {
            GrpcProtocols.read(protocol.toProto(), surface);
        }
        for (var file : files(checkout.resolve("k8s/crds"), ".yaml")) {
            Definitions.read(YAML.readTree(file.toFile()), surface);
        }
        try (var modules = Files.list(checkout)) {
            for (var module : modules.filter(one -> Files.isDirectory(one.resolve("src/main/resources"))).toList()) {
                for (var file : files(module.resolve("src/main/resources"), "openapi.yaml")) {
                    HttpApis.read(module.getFileName().toString(), YAML.readTree(file.toFile()), surface);
                }
                for (var file : files(module.resolve("src/main/resources"), "asyncapi.yaml")) {
                    BusAddresses.read(YAML.readTree(file.toFile()), surface);
                }
            }
        }
        return surface;
    }

    static List<Path> files(Path folder, String ending) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }
}
