package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.metrics.FamilyTable;
import io.claudeflow.swarm.kit.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleaseFilesTest {
    @Test
    void theDocumentationHasTheTableOfItsMetrics() throws IOException {
        var table = FamilyTable.markdown(NeuralMetrics.FAMILIES);
        assertTrue(Files.readString(Path.of("../docs/operating/observability.md")).contains(table),
                () -> "docs/operating/observability.md is to have this table:\n" + table);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ort.wasm.bundle.min.mjs", "ort-wasm-simd-threaded.wasm"})
    void onnxRuntimeWebIsAsItWasPublished(String name) throws IOException {
        var folder = Path.of("src/main/resources/io/claudeflow/swarm/neural/adapter/http/browser/onnxruntime-web");
        try (var file = new GZIPInputStream(Files.newInputStream(folder.resolve(name + ".gz")))) {
            assertTrue(Files.readAllLines(folder.resolve("SHA256SUMS"))
                    .contains(HexFormat.of().formatHex(Sha256.digest().digest(file.readAllBytes())) + "  " + name));
        }
    }
}
