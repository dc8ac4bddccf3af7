package io.claudeflow.swarm.spec.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.bus.Json;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What Grafana needs of a provisioned dashboard. MonitoringIT of the end-to-end tests sends each query to a Prometheus. */
class DashboardsTest {
    @Test
    void everyPanelIsDescribedAndUsesTheVariables() throws IOException {
        assertEquals(2, Dashboards.general().size());
        for (var text : Dashboards.general().values()) {
            var dashboard = Json.MAPPER.readTree(text);
            assertFalse(dashboard.has("__inputs"));
            assertEquals(List.of("datasource", "namespace", "swarm"),
                    dashboard.path("templating").findValuesAsText("name"));
            for (var panel : dashboard.path("panels")) {
                assertTrue(panel.path("description").asText().endsWith("."), panel::toString);
                assertTrue(Set.of("none", "s", "ops", "reqps", "mps", "bytes", "percentunit")
                        .contains(panel.at("/fieldConfig/defaults/unit").asText()), panel::toString);
                assertEquals(Set.of("${datasource}"), Set.copyOf(panel.findValuesAsText("uid")));
                assertFalse(panel.path("targets").isEmpty(), panel::toString);
                for (var query : panel.findValuesAsText("expr")) {
                    assertTrue(query.contains("swarm=\"$swarm\""), query);
                    assertEquals(query.contains("rate("), query.contains("[$__rate_interval]"), query);
                }
            }
        }
    }

    @Test
    void theDashboardsOfTwoSwarmsDoNotCollide() {
        var one = Dashboards.of("lab", "one");
        assertTrue(Collections.disjoint(one.keySet(), Dashboards.of("lab", "two").keySet()));
        assertTrue(one.keySet().stream().allMatch(file -> file.length() <= 40 + ".json".length()),
                one.keySet()::toString);
    }
}
