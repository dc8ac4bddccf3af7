package io.claudeflow.swarm.jobs.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.claudeflow.swarm.forges.RepositoryUrl;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GitTokenTest {
    private final Map<String, String> variables = new HashMap<>(
            Map.of("GITHUB_TOKEN", "a", "GITLAB_TOKEN", "b", "GH_ENTERPRISE_TOKEN", "c"));

    private String variableFor(String server) {
        return GitToken.usual(RepositoryUrl.parse(server + "/a/b").origin(), variables)
                .map(GitToken::variable)
                .orElse("");
    }

    @Test
    void aUsualVariableServesOnlyItsOwnServer() {
        assertEquals("GITHUB_TOKEN", variableFor("https://GitHub.com"));
        assertEquals("GITLAB_TOKEN", variableFor("https://gitlab.com"));
        List.of("http://github.com", "https://github.com:8443", "https://github.com.example", "https://git.example")
                .forEach(server -> assertEquals("", variableFor(server), server));
    }

    @Test
    void hostVariablesNameTheServersOfACompany() {
        variables.putAll(Map.of("GH_HOST", "hub.example", "GITLAB_HOST", "http://lab.example:8080/"));

        assertEquals("GH_ENTERPRISE_TOKEN", variableFor("https://hub.example"));
        assertEquals("", variableFor("http://hub.example"));
        assertEquals("GITLAB_TOKEN", variableFor("http://lab.example:8080"));
        assertEquals("", variableFor("https://gitlab.com"));
    }

    @Test
    void similarServersHaveDifferentSecrets() {
        assertNotEquals(GitToken.named("https://a-b.example", "GITLAB_TOKEN", variables).secretPrefix("local"),
                GitToken.named("https://a.b.example", "GITLAB_TOKEN", variables).secretPrefix("local"));
    }
}
