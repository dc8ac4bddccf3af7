package io.claudeflow.swarm.jobs.patch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EarlierVerdictsTest {
    private static KubeObject task(String name, Map<String, String> annotations, String reason, String review) {
        var task = JsonNodeFactory.instance.objectNode();
        annotations.forEach(task.putObject("metadata").put("name", name).putObject("annotations")::put);
        task.putObject("spec").put("continues", "upload");
        task.withObject("/status/proof").put("reason", reason).put("review", review).put("message", "It\nis so.");
        return new KubeObject(task);
    }

    @Test
    void aFollowUpIsDistrustedForEachEarlierPatchThatHasAnObjectionOrWeakensTheCheck() {
        var first = task("t", Map.of(), "NoTest", Proof.OBJECTED);
        var second = task("t-2", EarlierVerdicts.forFollowUp(first), Proof.TESTS_FAIL_WITHOUT_FIX, Proof.ACCEPTED);
        var third = task("t-3", EarlierVerdicts.forFollowUp(second), "WeakensCheck", "");
        var annotations = EarlierVerdicts.forFollowUp(third);

        assertEquals(Map.of("swarm.claudeflow.io/earlier-verdicts", "t: It is so.\nt-3: It is so."), annotations);
        assertEquals(List.of("It includes the patch of t: It is so.", "It includes the patch of t-3: It is so."),
                Distrust.of(task("t-4", annotations, "NoTest", "")).reasons());
        assertEquals(Distrust.NONE, Distrust.of(task("u", Map.of(), "NoTest", Proof.ACCEPTED)));
    }

    @Test
    void aCopyOfAFollowUpIsDistrustedForTheEarlierPatchButNotForThatOfItsOriginal() {
        var first = task("t", Map.of(), "ChangesTests", "");
        var second = task("t-2", EarlierVerdicts.forFollowUp(first), "WeakensCheck", "");

        assertEquals(List.of("It includes the patch of t: It is so."),
                Distrust.of(task("copy", EarlierVerdicts.forCopy(second), "NoTest", Proof.ACCEPTED)).reasons());
    }
}
