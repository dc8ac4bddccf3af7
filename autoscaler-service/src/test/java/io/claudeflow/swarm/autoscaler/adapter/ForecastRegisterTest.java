package io.claudeflow.swarm.autoscaler.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.autoscaler.Fixtures;
import io.claudeflow.swarm.autoscaler.forecast.Forecaster;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForecastRegisterTest {
    @Test
    void format1IsRead() throws IOException {
        var stored = Files.readString(Path.of("src/test/resources/golden/forecast-1.json")).strip();
        var forecaster = new Forecaster();
        forecaster.restore(ForecastRegister.read(stored).orElseThrow().learned(), 5);
        var forecast = forecaster.forecast(new ScalingPolicy.Prediction(null, 0, 0, 0),
                new Fleet(3, 3, 0, 1, Map.of(), Map.of(), false, null));
        // The stored regression adds the number of the level to the last demand, which is 12.
        assertEquals(List.of("regression", 42.0, 13.0),
                List.of(forecast.source(), forecast.startSeconds(), forecast.median()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{\"learned\": {\"format\": 2}}"})
    void anythingElseIsLearnedAgain(String stored) {
        assertEquals(Optional.empty(), ForecastRegister.read(stored));
    }

    @Test
    void theLongestSeasonFitsIntoARegister() {
        var forecaster = new Forecaster();
        IntStream.range(0, 90_000)
                .forEach(now -> forecaster
                        .observe(Fixtures.loadSample(1, now % 977 / 7.0, 0, 0, 0, 0, 0, List.of(), List.of(),
                                Map.of())));
        var _ = forecaster.forecast(new ScalingPolicy.Prediction(null, 0, 86_400, 0),
                new Fleet(3, 3, 0, 1, Map.of(), Map.of(), false, null));
        int length = ForecastRegister.write(new ForecastRegister.Saved(Instant.EPOCH, forecaster.learned(86_400)))
                .length();
        assertTrue(length > 2_000 && length < 3_500, length + " of 4,096 bytes");
    }
}
