package io.claudeflow.swarm.cli.task.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.claudeflow.swarm.cli.CapturedShell;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.jobs.repository.Spending;
import io.claudeflow.swarm.jobs.table.results.RepositoryRows;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RepositoryTableTest {
    private static KubeObject object(String json) throws JsonProcessingException {
        return new KubeObject(new ObjectMapper().readTree(json.replace('\'', '"')));
    }

    private static RepositoryRows rows() throws JsonProcessingException {
        return RepositoryRows.of(
                object("""
                        {'spec':{'pullRequest':{},'repositories':{'urls':['https://h/a','https://h/b','https://h/c','https://h/d']}},
                         'status':{'phase':'Running','repositories':{'created':3}}}"""),
                List.of(RepositoryRows.row(object("""
                        {'metadata':{'name':'t-c'},'spec':{'inputs':[{'git':{'url':'https://h/c'}}]},
                         'status':{'phase':'Failed','message':'no right','pullRequest':{'state':'Refused'}}}""")),
                        RepositoryRows.row(
                                object("""
                                        {'metadata':{'name':'t-a'},'spec':{'inputs':[{'git':{'url':'https://h/a'}}]},
                                         'status':{'phase':'Completed','message':'completed','result':'=done','usage':{'inputTokens':1000,'outputTokens':200},
                                                   'pullRequest':{'state':'Delivered','url':'https://h/a/pulls/1'}}}"""))));
    }

    @Test
    void everyRepositoryHasARowInTheOrderOfTheList() throws JsonProcessingException {
        var shell = new CapturedShell(Path.of("."), Map.of());

        RepositoryTable.print(shell.context().terminal(), rows(), false);

        assertEquals("""
                REPOSITORY   TASK   PHASE       TOKENS   PULL REQUEST          RESULT OR ERROR
                a            t-a    Completed   1,200    https://h/a/pulls/1   =done
                b            -      Deleted     0        -                     its task no longer exists
                c            t-c    Failed      0        refused               no right
                d            -      Pending     0        -                     not begun
                """, shell.out());
        assertEquals("""
                1 Completed, 1 Deleted, 1 Failed, 1 Pending; 1 pull request; 1,200 tokens
                Deleted tasks may have opened pull requests or used tokens, which these sums do not include.
                """, shell.err());
    }

    @Test
    void aResultInTheCsvIsNoFormula() throws JsonProcessingException {
        assertEquals(List.of("repository,task,phase,delivery,pullRequest,tokens,cost,result,error,warning",
                "https://h/a,t-a,Completed,Delivered,https://h/a/pulls/1,1200,,'=done,,"),
                RepositoryTable.csv(rows().inPhase("completed")).toList());
    }

    @Test
    void theBudgetIsMultipliedByTheRepositories() throws JsonProcessingException {
        assertEquals(Optional.of("Each repository may spend 5,000 tokens, and all 2 together 10,000 tokens."),
                Spending.of(object("{'spec':{'budget':{'tokens':5000},'repositories':{'urls':['a','b']}}}"),
                        object("{}")));
    }
}
