package io.claudeflow.swarm.jobs.submit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.api.v1alpha1.task.Interruption;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FollowUpNameTest {
    private static Optional<KubeObject> find(String name) {
        var task = JsonNodeFactory.instance.objectNode();
        task.putObject("metadata").put("generation", 2).putObject("annotations").put(Interruption.GENERATION, "2");
        task.putObject("spec").put("suspend", true).put("task", "Add a test.").put("continues", "sha256:1");
        return Optional.of(new KubeObject(task)).filter(_ -> name.equals("fix-2"));
    }

    @Test
    void anInterruptedFollowUpIsNotPaidForAgain() {
        var refused = assertThrows(SwarmException.class,
                () -> FollowUp.freeName("fix", FollowUpNameTest::find, "Add a test.", "sha256:1"));

        assertEquals("the same follow-up was interrupted; to go on with it: swarm task wait fix-2",
                refused.getMessage());
    }

    @Test
    void anotherMessageOrConversationGetsTheNextName() {
        assertEquals("fix-3", FollowUp.freeName("fix", FollowUpNameTest::find, "Rename it.", "sha256:1"));
        assertEquals("fix-3", FollowUp.freeName("fix", FollowUpNameTest::find, "Add a test.", "sha256:2"));
    }
}
