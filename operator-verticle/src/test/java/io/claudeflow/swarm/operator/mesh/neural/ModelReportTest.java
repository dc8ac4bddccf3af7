package io.claudeflow.swarm.operator.mesh.neural;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralReply.ModelState;
import io.claudeflow.swarm.mesh.neural.NeuralReply.ModelStatus;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelReportTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final SwarmCluster CLUSTER = YAML.unmarshal(
            "metadata: {name: c, uid: u}\nspec: {neural: {models: [{name: shared, path: /s}]}}", SwarmCluster.class);
    private static final ModelStatus READY = new ModelStatus(ModelState.READY, "");

    private static SwarmAgent agent(String name, String cluster, String models) {
        return YAML.unmarshal(
                "metadata: {name: %s, creationTimestamp: t}\nspec: {type: t, neuralModels: [%s]}\nstatus: {clusterUid: %s}"
                        .formatted(name, models, cluster),
                SwarmAgent.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shared                   | Serving     | All models serve
            {name: own, path: /a}    | Serving     | All models serve
            {name: new, path: /n}    | Loading     | Loading new
            own                      | ModelFailed | of agent ada
            {name: own, path: /b}    | ModelFailed | of agent ada
            {name: shared, path: /b} | ModelFailed | of the SwarmCluster
            unknown                  | ModelFailed | there is no model unknown
            {path: /b}               | ModelFailed | name has to be
            """)
    void anAgentsConditionIsAboutItsOwnListOnly(String models, String reason, String words) {
        var bob = agent("bob", "u", models);
        var report = new ModelReport(CLUSTER,
                ModelDeclarations.of(CLUSTER, List.of(bob, agent("ada", "u", "{name: own, path: /a}"))),
                Map.of("shared", READY, "own", READY), null);
        assertEquals(reason, report.of(bob).reason());
        assertTrue(report.of(bob).message().contains(words), report.of(bob).message());
        assertTrue(report.ofCluster().orElseThrow().holds());
    }

    @Test
    void aServiceThatOnlyRecognizesTextGetsNoOtherModel() {
        var cluster = YAML.unmarshal("""
                metadata: {name: c, uid: u}
                spec: {neural: {enabled: false, textRecognition: true,
                  models: [{name: words, type: embedding, path: /w}, {name: greek, type: text-recognition, path: /g}]}}
                """, SwarmCluster.class);
        var declared = ModelDeclarations.of(cluster, List.of(agent("a", "u", "{name: own, path: /a}")));
        assertEquals(List.of("greek"), declared.stream().map(DeclaredModel::name).toList());
    }

    @Test
    void aModelIsForTheAgentsOfThisSwarmThatGiveTheSamePath() {
        var own = "{name: own, path: /a}";
        var agents = List.of(agent("a", "u", own), agent("b", "u", own), agent("c", "u", "own"),
                agent("d", "u", "{name: own, path: /d}"), agent("e", "other", own));
        assertEquals(List.of(Set.of(), Set.of("a", "b")),
                ModelDeclarations.of(CLUSTER, agents).stream().map(DeclaredModel::agents).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            any words                               | true  | BudgetSpent
            the swarm's budget of 5 tokens is spent | false | Invalid
            any words                               | false | Invalid
            """)
    void aSpentBudgetIsKnownByItsFlagAndNotByItsWording(String problem, boolean spent, String reason) {
        var cluster = YAML.unmarshal(
                "metadata: {name: c}\nspec: {agentTemplate: {llm: {endpoint: 'http://llm', model: m}}}",
                SwarmCluster.class);
        var report = new ModelReport(cluster, List.of(), Map.of(), new ModelStatus(ModelState.FAILED, problem, spent));

        assertEquals(reason, report.ofProviders().orElseThrow().reason());
    }
}
