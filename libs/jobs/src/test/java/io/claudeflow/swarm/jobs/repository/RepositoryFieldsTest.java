package io.claudeflow.swarm.jobs.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepositoryFieldsTest {
    private static String written(RepositoryFields fields, String original) throws JsonProcessingException {
        var spec = (ObjectNode) new ObjectMapper().readTree(original.replace('\'', '"'));
        fields.writeTo(spec);
        fields.addSchedule(spec);
        return spec.toString().replace('"', '\'');
    }

    @Test
    void oneRepositoryIsAnInput() throws JsonProcessingException {
        assertEquals("{'inputs':[{'git':{'url':'a','secretRef':{'name':'s'}}}],'pullRequest':{'author':'A <a@b>'}}",
                written(new RepositoryFields(List.of("a"), false, "s", true, "A <a@b>", null, null), "{}"));
    }

    @Test
    void anIssueLabelMakesAScheduledTemplateWithPullRequests() throws JsonProcessingException {
        assertEquals(
                "{'repositories':{'urls':['a'],'parallelism':2,'issueLabel':'swarm'},'pullRequest':{},'schedule':{'cron':'@every 2m'}}",
                written(new RepositoryFields(List.of("a"), false, null, false, null, 2,
                        new RepositoryFields.Watch("swarm", List.of(), false, List.of(), false)), "{}"));
    }

    @Test
    void aTemplateGetsItsMaintainersAndTheBranchesForReviews() throws JsonProcessingException {
        var watch = new RepositoryFields.Watch("swarm", List.of("ada"), true, List.of("renovate/*"), true);
        assertEquals(
                "{'repositories':{'urls':['a'],'issueLabel':'swarm','maintainers':['ada'],'reviews':true,'logs':true,'branches':['renovate/*']},'pullRequest':{},'schedule':{'cron':'@every 2m'}}",
                written(new RepositoryFields(List.of("a"), false, null, false, null, null, watch), "{}"));
    }

    @Test
    void aCopyForOtherRepositoriesKeepsNoSecretOfItsOriginal() throws JsonProcessingException {
        assertEquals("{'pullRequest':{'draft':false},'repositories':{'urls':['b','c']}}",
                written(new RepositoryFields(List.of("b", "c"), false, null, false, null, null, null),
                        "{'repositories':{'urls':['a'],'secretRef':{'name':'s'}},'pullRequest':{'draft':false,'issue':3,'secretRef':{'name':'w'}}}"));
    }

    @Test
    void aNewTokenForACopyWithTwoSecretsReachesNoAgent() throws JsonProcessingException {
        assertEquals("{'repositories':{'secretRef':{'name':'r'}},'pullRequest':{'secretRef':{'name':'new'}}}",
                written(new RepositoryFields(List.of(), false, "new", false, null, null, null),
                        "{'repositories':{'secretRef':{'name':'r'}},'pullRequest':{'secretRef':{'name':'w'}}}"));
    }
}
