package io.claudeflow.swarm.localswarm.up;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.yaml.Manifest;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Manifests of the cluster operator from k8s/kustomize/base, which this jar contains, adapted for one machine: one replica of each
 * operator, because a second one on the same machine adds no safety, and no certificates, because pods use loopback addresses.
 */
final class OperatorManifests {
    private static final String FOLDER = "/META-INF/swarm/operator";
    private static final SortedMap<String, String> VARIABLES = new TreeMap<>(
            Map.of("OPERATOR_MESH_REPLICAS", "1", "OPERATOR_CERTIFICATE_LIFE", "0s", "OPERATOR_LOCAL", "true"));

    /** The manifests' text by file name, in the order in which they are applied. */
    SortedMap<String, String> texts() {
        try {
            var at = OperatorManifests.class.getResource(FOLDER);
            if (at == null) {
                throw new IllegalStateException(FOLDER + " is not in this build");
            }
            return texts(at.toURI());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static SortedMap<String, String> texts(URI at) throws IOException {
        if (!at.getScheme().equals("jar")) {
            return texts(Path.of(at));
        }
        try (var jar = FileSystems.newFileSystem(at, Map.of())) {
            return texts(jar.getPath(FOLDER));
        }
    }

    private static SortedMap<String, String> texts(Path folder) throws IOException {
        var texts = new TreeMap<String, String>();
        try (var files = Files.list(folder)) {
            for (var file : files.filter(name -> name.toString().endsWith(".yaml")).toList()) {
                texts.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return texts;
    }

    /** The objects, adapted for one machine. */
    List<Manifest> read() {
        var manifests = new ArrayList<Manifest>();
        texts().forEach((file, text) -> manifests.addAll(ManifestReader.parse("k8s/kustomize/base/" + file, text)));
        manifests.forEach(manifest -> forOneMachine(manifest.json()));
        return manifests;
    }

    /** Sets one replica for the cluster operator and for the mesh operators that it creates. */
    static void forOneMachine(ObjectNode object) {
        if (!object.path("kind").asText().equals("Deployment") || !(object.path("spec") instanceof ObjectNode spec)) {
            return;
        }
        spec.put("replicas", 1);
        for (var container : spec.path("template").path("spec").path("containers")) {
            if (container instanceof ObjectNode fields) {
                var environment = fields.withArrayProperty("env");
                VARIABLES.forEach((name, value) -> {
                    for (int i = environment.size() - 1; i >= 0; i--) {
                        if (environment.path(i).path("name").asText().equals(name)) {
                            environment.remove(i);
                        }
                    }
                    environment.addObject().put("name", name).put("value", value);
                });
            }
        }
    }
}
