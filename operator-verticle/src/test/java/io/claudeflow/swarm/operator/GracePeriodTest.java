package io.claudeflow.swarm.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.app.ServiceRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A service stops by itself before Kubernetes kills it. */
class GracePeriodTest {
    private static final Pattern GRACE = Pattern.compile("terminationGracePeriodSeconds: (\\d+)");

    /** Manifests of the cluster operator, and golden files with the objects that the operators create. */
    private static final List<String> MANIFESTS = List.of("../k8s/kustomize", "../k8s/helm",
            "src/test/resources/golden");

    @Test
    void everyPodHasMoreTimeThanAServiceTakes() throws IOException {
        var tooShort = new ArrayList<String>();
        for (var folder : MANIFESTS) {
            int seen = 0;
            try (var files = Files.walk(Path.of(folder))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    for (var grace : GRACE.matcher(Files.readString(file)).results().toList()) {
                        seen++;
                        if (Integer.parseInt(grace.group(1)) <= ServiceRunner.MAX_SHUTDOWN_TIME.toSeconds()) {
                            tooShort.add(file + ": " + grace.group());
                        }
                    }
                }
            }
            assertTrue(seen > 0, folder);
        }
        assertEquals(List.of(), tooShort);
    }
}
