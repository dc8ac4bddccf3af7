package io.claudeflow.swarm.kit.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TimeoutScaleTest {
    private static TimeoutScale of(Map<String, String> variables) {
        var settings = Settings.of(variables);
        var timeoutScale = TimeoutScale.from(settings);
        settings.check();
        return timeoutScale;
    }

    @Test
    void isUsualUnlessAPodIsToldOtherwise() {
        assertEquals(300, of(Map.of()).of(300));
        assertEquals(1_500, of(Map.of(TimeoutScale.VARIABLE, "5")).of(300));
        assertThrows(ConfigException.class, () -> of(Map.of(TimeoutScale.VARIABLE, "0")));
    }
}
