package io.claudeflow.swarm.cli.task.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.task.client.Tasks;
import org.junit.jupiter.api.Test;

class PullRequestsTest {
    private static KubeObject task(String status) throws JsonProcessingException {
        return new KubeObject(new ObjectMapper().readTree(
                ("{'metadata':{'name':'t'},'spec':{'pullRequest':{},'inputs':[{'git':{'ref':'next'}}]},'status':"
                        + status + "}")
                        .replace('\'', '"')));
    }

    private static String failure(String reason) throws JsonProcessingException {
        return String.join("\n", PullRequests.outcome(task(
                "{'phase':'Failed','pullRequest':{'state':'Failed'},'conditions':[{'type':'Failed','reason':'" + reason
                        + "'}]}")));
    }

    private static String followUp(String status) throws JsonProcessingException {
        var task = task(status);
        var spec = Tasks.reusableSpec(task);
        PullRequests.continueIn(spec, task);
        return spec.path("pullRequest").toString().replace('"', '\'');
    }

    @Test
    void aRetryIsAdvisedOnlyWhereItCanHelp() throws JsonProcessingException {
        assertTrue(failure("DeliveryFailed").contains("swarm task retry t"));
        assertFalse(failure("PullRequestClosed").contains("retry"));
        assertFalse(failure("BranchChanged").contains("retry"));
    }

    @Test
    void aFollowUpKeepsTheBranchAndTheBase() throws JsonProcessingException {
        assertEquals("{'base':'main','branch':'swarm/t'}",
                followUp("{'pullRequest':{'branch':'swarm/t','base':'main'}}"));
        assertEquals("{'base':'next'}", followUp("{'pullRequest':{'state':'NoChanges'}}"));
    }
}
