package io.claudeflow.swarm.operator.mesh.adapter.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricsApiTest {
    @ParameterizedTest
    @CsvSource({"17.987s, 17987", "1m2.5s, 62500", "500ms, 500"})
    void theWindowHasFractionsAndASidecarDoesNotCount(String window, long millis) {
        var measured = MetricsApi
                .parse("""
                        {"items": [{"metadata": {"name": "a"}, "timestamp": "2030-01-01T00:00:00Z", "window": "%s", "containers": [
                          {"name": "istio-proxy", "usage": {"cpu": "900m"}}, {"name": "agent", "usage": {"cpu": "20m"}}]}]}
                        """
                        .formatted(window));
        assertEquals(Map.of("a", new MetricsApi.Measurement(Instant.parse("2030-01-01T00:00:00Z").minusMillis(millis),
                Map.of("cpu", new Quantity("20m")))), measured);
    }
}
