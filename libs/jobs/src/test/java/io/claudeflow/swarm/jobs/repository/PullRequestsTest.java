package io.claudeflow.swarm.jobs.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Tasks;
import java.util.List;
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
                        + "'}]}"),
                ""));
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
    void aFollowUpOfAPullRequestWorksOnItsBranch() throws JsonProcessingException {
        var delivered = task("{'pullRequest':{'state':'Delivered','number':7,'branch':'swarm/t'}}");
        var spec = Tasks.reusableSpec(delivered);
        var expected = "{'pullRequest':{'number':7,'branch':'swarm/t'},'inputs':[{'git':{'ref':'refs/heads/swarm/t'}}]}";

        assertFalse(PullRequests.continueOnBranch(spec, task("{'pullRequest':{'state':'NoChanges'}}")));
        assertTrue(PullRequests.continueOnBranch(spec, delivered));
        assertEquals(expected, spec.without("parameters").toString().replace('"', '\''));
    }

    @Test
    void aRunWithoutChangesDoesNotDenyThePullRequestOfAnEarlierRun() throws JsonProcessingException {
        var unchanged = task("{'pullRequest':{'state':'NoChanges'}}");
        unchanged.json().withObject("/spec/pullRequest");
        assertEquals(List.of("No pull request was opened, because no file has changed."),
                PullRequests.outcome(unchanged, ""));
    }

    @Test
    void aTaskThatAddsACommitDoesNotSayThatThereIsNoPullRequest() throws JsonProcessingException {
        var unchanged = task("{'pullRequest':{'state':'NoChanges'}}");
        var late = task(
                "{'pullRequest':{'state':'Refused'},'conditions':[{'type':'Failed','reason':'BranchChanged'}]}");
        List.of(unchanged, late).forEach(task -> task.json().withObject("/spec/pullRequest").put("number", 7));

        assertEquals(List.of("No commit was added to the pull request, because no file has changed."),
                PullRequests.outcome(unchanged, ""));
        assertEquals("To do the work again on the last commit of its branch: swarm task submit --from t",
                PullRequests.outcome(late, "").getLast());
    }

    @Test
    void aFollowUpKeepsTheBranchAndTheBase() throws JsonProcessingException {
        assertEquals("{'base':'main','branch':'swarm/t'}",
                followUp("{'pullRequest':{'branch':'swarm/t','base':'main'}}"));
        assertEquals("{'base':'next'}", followUp("{'pullRequest':{'state':'NoChanges'}}"));
    }
}
