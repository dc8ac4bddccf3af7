package io.claudeflow.swarm.operator.cluster.adapter.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.MonitoringSpec;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.operator.Golden;
import io.claudeflow.swarm.spec.monitoring.PromQl;
import io.claudeflow.swarm.spec.monitoring.SwarmRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwarmRulesTest {
    private static final String OURS = "namespace=\"lab\",swarm=\"demo\"";
    private static final List<String> VALID = List.of("up", "1", "-up ^ 2 > bool 0", "time() - up # why\n",
            "sum by (a, b) (rate(swarm_a_total{x=~\"a|b\\\\.c\",y!='z',}[1h30m] offset -5m))", "sum(up) without (a)",
            "topk(3, a:b:c) / on (a) group_left (b) other unless ignoring () up", "max_over_time(rate(up[5m])[1h:1m])",
            "label_replace(up, \"a\", \"$1\", \"b\", `(.*)`)", "{__name__=\"up\"} @ start() offset 1d",
            "hour() > 8 AND up",
            "histogram_quantile(.9, sum(rate(x_bucket[5m])) by (le)) > 1e-3",
            "count_values('v', round(up, 0x10)) != NaN",
            "min_over_time(up[1d:]) == scalar(vector(pi())) or absent(x{a=\"\"})");

    @TempDir
    private Path folder = Path.of("");

    private static SwarmRules rules(List<MonitoringSpec.AlertRuleSpec> own) {
        var cluster = Json.MAPPER.createObjectNode();
        cluster.putObject("metadata").put("namespace", "lab").put("name", "demo");
        cluster.putObject("spec")
                .put("topology", "mesh")
                .putObject("monitoring")
                .set("alertRules", Json.MAPPER.valueToTree(own));
        return SwarmRules.of(cluster, SwarmRules.RUNBOOKS);
    }

    private static SwarmRules rulesOf(List<String> expressions) {
        return rules(
                expressions.stream().map(one -> new MonitoringSpec.AlertRuleSpec("a", one, "1500ms", null)).toList());
    }

    private static Stream<MonitoringSpec.AlertRuleSpec> ofTheGuide(String example) throws IOException {
        var cluster = Golden.one(Golden.read(Path.of("../examples", example)), SwarmCluster.class);
        return Objects.requireNonNull(cluster.getSpec().monitoring()).alertRules().stream();
    }

    /** Each case that fires is also run with the labels of another swarm, and then has to be quiet. */
    @Test
    void everyRuleFiresAndIsQuietWhereItShould() throws Exception {
        var rules = rules(Stream
                .concat(ofTheGuide("hivemind-cluster.yaml"), ofTheGuide("infra-automation-cluster.yaml"))
                .toList());
        var cases = KubernetesClients.JSON.unmarshal(SwarmRulesTest.class.getResourceAsStream("alerts.test.yaml"),
                JsonNode.class);
        assertEquals(rules.file().findValuesAsText("alert"), cases.findValuesAsText("alert"));
        var file = Json.MAPPER.createObjectNode().put("evaluation_interval", "30s");
        file.putArray("rule_files").add("rules.json");
        var tests = file.putArray("tests");
        for (var alert : cases) {
            for (var series : alert.required("fires")) {
                tests.add(test(alert, series, OURS, 1));
                tests.add(test(alert, series, "namespace=\"lab\",swarm=\"other\"", 0));
            }
            alert.required("quiet").forEach(series -> tests.add(test(alert, series, OURS, 0)));
        }
        Files.writeString(folder.resolve("rules.json"), rules.file().toString());
        Files.writeString(folder.resolve("tests.json"), file.toString());
        Promtool.assertAccepts(folder, "test", "rules", "tests.json");
    }

    private static JsonNode test(JsonNode alert, JsonNode series, String labels, int firing) {
        var test = Json.MAPPER.createObjectNode().put("name", alert.path("alert") + " " + series).put("interval", "1m");
        var inputs = test.putArray("input_series");
        series.properties()
                .forEach(one -> inputs.addObject()
                        .put("series", PromQl.scoped(one.getKey(), labels))
                        .put("values", one.getValue().asText()));
        test.putArray("promql_expr_test")
                .addObject()
                .put("expr", "count(ALERTS{alertstate=\"firing\",alertname=" + alert.path("alert") + "}) or vector(0)")
                .put("eval_time", "25m")
                .putArray("exp_samples")
                .addObject()
                .put("labels", "{}")
                .put("value", firing);
        return test;
    }

    @Test
    void everyDefaultRuleLinksToItsRemedy() throws IOException {
        var page = Files.readString(Path.of("..", SwarmRules.RUNBOOKS)).toLowerCase(Locale.ROOT);
        for (var link : rulesOf(List.of("up")).file().findValuesAsText("runbook_url")) {
            assertTrue(page.contains("# " + link.substring(link.indexOf('#') + 1).replace('-', ' ') + "\n"), link);
        }
    }

    @Test
    void onlyOurSeriesAreLimitedToTheSwarm() {
        assertEquals("sum by (up) (swarm_a{s}) / up{s,swarm_b=\"up\"} + node_load1 + {s,__name__=\"swarm_c\"} + up{s}",
                PromQl.scoped("sum by (up) (swarm_a) / up{swarm_b=\"up\"} + node_load1 + {__name__=\"swarm_c\"} + up{}",
                        "s"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', value = {"rate(up[5m]|')' is expected at the end",
        "rate(up)|it needs a range such as [5m]", "rat(up[5m])|rat is not a function",
        "up[5m]|its value is a range vector",
        "up{a=b}|a string is expected at character 6", "1 > 2|needs 'bool'", "up{a='\\.'}|write \\\\."})
    void aWrongRuleIsLeftOutWithItsReason(String expression, String reason) {
        var rules = rulesOf(List.of(expression, "up == 0"));
        assertEquals(1, rules.file().at("/groups/1/rules").size());
        assertTrue(rules.problems().getFirst().contains(reason), rules.problems()::toString);
    }

    @Test
    void textThatPrometheusWouldRunOrCannotReadIsRefused() {
        assertEquals(1, rules(List.of(new MonitoringSpec.AlertRuleSpec("a", "up", null, "{{ x"))).problems().size());
        assertEquals(2,
                rulesOf(List.of("(".repeat(2_000) + "1" + ")".repeat(2_000), "up{a=~\"(\"}")).problems().size());
    }

    /** Pieces of valid expressions are cut out, repeated and mixed. */
    @Test
    void whateverWeAcceptPrometheusAccepts() throws Exception {
        assertEquals(List.of(), rulesOf(VALID).problems());
        var random = new Random(38);
        var pieces = VALID.stream().map(one -> List.of(one.split("\\b|(?<=\\W)"))).toList();
        var all = pieces.stream().flatMap(List::stream).toList();
        var expressions = new ArrayList<>(VALID);
        for (int n = 0; n < Integer.getInteger("promql.cases", 10_000); n++) {
            var changed = new ArrayList<>(pieces.get(random.nextInt(pieces.size())));
            for (int changes = random.nextInt(2); changes >= 0; changes--) {
                int at = random.nextInt(changed.size());
                var other = all.get(random.nextInt(all.size()));
                changed.set(at, List.of("", other, other + changed.get(at)).get(random.nextInt(3)));
            }
            expressions.add(String.join("", changed));
        }
        var file = rulesOf(expressions.stream().filter(one -> !one.isEmpty()).distinct().toList()).file();
        assertTrue(file.at("/groups/1/rules").size() > 1_000);
        Files.writeString(folder.resolve("rules.json"), file.toString());
        Promtool.assertAccepts(folder, "check", "rules", "--lint=none", "rules.json");
    }
}
