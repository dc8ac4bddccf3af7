package io.claudeflow.swarm.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.LlmSpec;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LanguageModelsTest {
    private static final LanguageModels MODELS = models(
            """
                    topology: mesh
                    agentTemplate:
                      llm: {endpoint: 'https://one/v1', model: big, secretRef: {name: one}, instructions: 'Costs $(HOME).', options: {temperature: 0.2}}
                      types:
                        coder: {llm: {model: small}}
                        tester: {llm: {endpoint: 'https://two/v1', api: messages}}
                    tools: [{name: docs, url: 'http://docs/mcp', secretRef: {name: docs}}]
                    """);

    private static LanguageModels models(String spec) {
        return new LanguageModels(KubernetesClients.JSON.unmarshal(spec, SwarmClusterSpec.class));
    }

    private static LlmSpec llm(String yaml) {
        return KubernetesClients.JSON.unmarshal("---\n" + yaml, LlmSpec.class);
    }

    private static SwarmAgentSpec agent(String llm) {
        return SwarmAgentSpec.builder("coder").llm(llm(llm)).build();
    }

    private static AgentModel model(String own) {
        var variable = MODELS.environment(SwarmAgentSpec.builder("coder").llm(llm(own)).build()).getFirst().getValue();
        assertFalse(variable.contains("$("), variable);
        return Json.read(variable, AgentModel.class);
    }

    private static GatewayConfig.Provider provider(AgentModel model) {
        return Objects
                .requireNonNull(MODELS.gateway(new ClusterNames("n", "c")).providers().get(model.choice().provider()));
    }

    @Test
    void anAgentInheritsWhatItLeavesOut() {
        var model = model("model: small");
        assertEquals(List.of("small", "{\"temperature\":0.2}", "Costs $(HOME)."),
                Arrays.asList(model.choice().model(), model.choice().options(), model.instructions()));
        assertEquals(new GatewayConfig.Key("one", "apiKey", "/etc/swarm/keys/one/apiKey"), provider(model).key());
    }

    @Test
    void anotherEndpointDoesNotGetTheTemplatesKey() {
        var model = model("endpoint: https://two/v1");
        assertEquals(ModelApi.MESSAGES, model.choice().api());
        assertEquals(new GatewayConfig.Provider("https://two/v1", null, Map.of(), null, false,
                Map.of("", ModelApi.MESSAGES), Map.of(), 0), provider(model));
    }

    @ParameterizedTest
    @ValueSource(strings = {"endpoint: https://other/v1", "secretRef: {name: docs}",
        "fallbacks: [{endpoint: 'https://other/v1'}]",
        "{endpoint: 'https://two/v1', secretRef: {name: one}}"})
    void anAgentMayUseOnlyTheEndpointsAndSecretsOfItsCluster(String own) {
        assertTrue(MODELS.problem(agent(own)).orElseThrow().contains("have to be those of an llm in the SwarmCluster"));
        assertEquals(List.of(), MODELS.environment(SwarmAgentSpec.builder("coder").llm(llm(own)).build()));
    }

    @Test
    void anEmptySettingIsTheLocalModelAndThereIsOnlyOne() {
        var local = models("topology: mesh\nagentTemplate: {llm: {}}");
        assertEquals(8_192, local.local().orElseThrow().context());
        assertEquals(Optional.empty(), local.problem());
        assertTrue(local.problem(agent("model: hf://a/b/c.gguf")).orElseThrow().contains("one local model"));
        assertEquals(Optional.empty(), MODELS.local());
    }

    @Test
    void theSettingOfATypeAppliesToASwarmAgentOfThatType() {
        assertEquals("small", model("instructions: Be brief.").choice().model());
        assertTrue(MODELS.environment(SwarmAgentSpec.builder("tester").build())
                .getFirst()
                .getValue()
                .contains("MESSAGES"));
    }

    @Test
    void anAgentConductsNoMoreConversationsThanItsModelServes() {
        var plain = SwarmAgentSpec.builder("coder").build();
        assertEquals(List.of(512, 0, 2, 0),
                List.of(MODELS.conversations(plain),
                        MODELS.conversations(plain.toBuilder().maxConcurrentTasks(3).build()),
                        models("topology: mesh\nagentTemplate: {llm: {}}").conversations(plain),
                        models("---\ntopology: mesh").conversations(plain)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"one", "two"})
    void aSecretOfLlmUseGoesOnlyToItsOwnEndpoint(String host) {
        var models = models("topology: mesh\nagentTemplate: {llm: {endpoint: 'https://%s', secretRef: {name: %s}}}"
                .formatted(host, LanguageModels.boundSecret("c", "https://one")));
        assertEquals(host.equals("two"), models.gateway(new ClusterNames("n", "c")).keys().isEmpty());
        assertEquals(host.equals("two"), models.problem().isPresent());
    }

    private static final String LISTED = """
            topology: mesh
            agentTemplate: {llm: {endpoint: 'https://one/v1', model: big, secretRef: {name: one}, instructions: Be brief., context: 9000}}
            languageModels:
            - {name: big, endpoint: 'https://one/v1', model: big, secretRef: {name: one}, context: 9000}
            - {name: small, endpoint: 'https://two/v1', model: small}
            """;

    @Test
    void aListedModelChangesNoAgentAndInheritsNoKey() {
        var agent = SwarmAgentSpec.builder("coder").build();
        var models = models(LISTED);
        assertEquals(models(LISTED.substring(0, LISTED.indexOf("languageModels"))).environment(agent),
                models.environment(agent));
        var gateway = models.gateway(new ClusterNames("n", "c"));
        var own = Json.read(models.environment(agent).getFirst().getValue(), AgentModel.class);
        assertEquals(own, own.using(Objects.requireNonNull(gateway.languageModels().get("big"))),
                "kept answers stay valid");
        assertEquals(new GatewayConfig.Provider("https://two/v1", null, Map.of(), null, false, Map.of(), Map.of(), 0),
                gateway.providers()
                        .get(Objects.requireNonNull(gateway.languageModels().get("small")).choice().provider()));
    }

    @Test
    void withoutATemplateAgentsGetTheLastDefaultOrElseTheFirstModel() {
        var list = LISTED.replaceFirst("agentTemplate.*", "");
        assertEquals(List.of("big", "small"), Stream.of(list, list + "defaultLanguageModels: [big, small]")
                .map(spec -> models(spec).environment(SwarmAgentSpec.builder("coder").build()).getFirst().getValue())
                .map(json -> Json.read(json, AgentModel.class).choice().model())
                .toList());
    }

    @Test
    void anUnknownDefaultAndAnotherEndpointsKeyAreProblemsOfTheList() {
        assertTrue(models(LISTED + "defaultLanguageModels: [tiny]").problemOfList()
                .orElseThrow()
                .contains("it has big, small"));
        var secret = LanguageModels.boundSecret("c", "https://one/v1");
        var models = models(
                LISTED + "- {name: moved, endpoint: 'https://three/v1', secretRef: {name: " + secret + "}}");
        assertTrue(models.problemOfList().orElseThrow().contains("moved: secretRef"));
        var gateway = models.gateway(new ClusterNames("n", "c"));
        assertEquals(Set.of("big", "small"), gateway.languageModels().keySet());
        assertEquals(List.of("one"), gateway.keys().stream().map(GatewayConfig.Key::secret).toList());
    }
}
