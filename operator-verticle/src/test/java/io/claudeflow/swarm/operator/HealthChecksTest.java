package io.claudeflow.swarm.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelRuntimeFactory;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.compiler.LuaC;
import org.luaj.vm2.lib.BaseLib;

/** Evaluates the checks in k8s/gitops as Argo CD and Flux do, on statuses that were recorded from a running swarm. */
class HealthChecksTest {
    static Stream<Arguments> recorded() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/recorded-statuses.jsonl"))
                .stream()
                .map(line -> Json.read(line, JsonNode.class))
                .map(line -> Arguments
                        .of(Named.of(line.at("/object/kind").asText() + " " + line.at("/object/metadata/name").asText(),
                                line.get("object")), line.get("expected").asText()));
    }

    private static JsonNode file(String name) throws IOException {
        return Json.MAPPER.valueToTree(
                KubernetesClients.JSON.unmarshal(Files.readString(Path.of("../k8s/gitops", name)), Map.class));
    }

    /** Argo CD gives a script no library of strings or mathematics. */
    @ParameterizedTest
    @MethodSource("recorded")
    void argoCd(JsonNode object, String expected) throws IOException {
        var lua = new Globals();
        lua.load(new BaseLib());
        LuaC.install(lua);
        lua.set("obj", toLua(object));
        var script = file("argocd-cm.yaml").path("data")
                .path("resource.customizations.health.swarm.claudeflow.io_" + object.get("kind").asText());

        var health = lua.load(script.asText()).call();

        assertEquals(expected, health.get("status").checkjstring());
        assertFalse(health.get("message").checkjstring().isBlank());
    }

    private static LuaValue toLua(JsonNode node) {
        if (node.isValueNode()) {
            return node.isNumber() ? LuaValue.valueOf(node.asDouble()) : LuaValue.valueOf(node.asText());
        }
        var table = new LuaTable();
        node.properties().forEach(field -> table.set(field.getKey(), toLua(field.getValue())));
        for (int at = 0; node.isArray() && at < node.size(); at++) {
            table.set(at + 1, toLua(node.get(at)));
        }
        return table;
    }

    @ParameterizedTest
    @MethodSource("recorded")
    void flux(JsonNode object, String expected) throws Exception {
        var check = file("flux-kustomization.yaml").at("/spec/healthCheckExprs")
                .valueStream()
                .filter(one -> one.get("kind").equals(object.get("kind")))
                .findFirst()
                .orElseThrow();
        var seen = object.at("/status/observedGeneration");
        // Flux itself compares the generations, and keeps waiting while an object has no status.
        boolean waits = !object.has("status")
                || !seen.isMissingNode() && !seen.equals(object.at("/metadata/generation"));

        var health = waits
                ? "Progressing"
                : holds(check.get("failed"), object)
                        ? "Degraded"
                        : holds(check.get("current"), object) ? "Healthy" : "Progressing";

        assertEquals(expected.replace("Suspended", "Healthy"), health);
    }

    private static boolean holds(JsonNode expression, JsonNode object) throws Exception {
        var compiled = CelCompilerFactory.standardCelCompilerBuilder()
                .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                .addVar("status", SimpleType.DYN)
                .build()
                .compile(expression.asText())
                .getAst();
        return (Boolean) CelRuntimeFactory.standardCelRuntimeBuilder()
                .build()
                .createProgram(compiled)
                .eval(Map.of("status", Json.MAPPER.convertValue(object.get("status"), Map.class)));
    }
}
