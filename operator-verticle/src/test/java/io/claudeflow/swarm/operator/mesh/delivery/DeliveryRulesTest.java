package io.claudeflow.swarm.operator.mesh.delivery;

import static io.claudeflow.swarm.operator.TestTasks.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.operator.TestTasks;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeliveryRulesTest {
    private static final String GIT = "{git: {url: 'https://host/acme/shop', secretRef: {name: forge}}}";
    private static final String ONE = "task: fix, pullRequest: {}, inputs: [" + GIT + "]";
    private static final String ISSUES = "task: fix, pullRequest: {}, schedule: {cron: '@every 2m'}, budget: {tokens: 1000}, "
            + "repositories: {urls: ['https://host/acme/shop'], secretRef: {name: forge}, issueLabel: swarm}";

    private static @Nullable String problemOfUrls(String first, String second) {
        return DeliveryRules.problem(TestTasks
                .spec("task: fix, repositories: {secretRef: {name: forge}, urls: ['" + first + "', '" + second + "']}"),
                true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"task: date", ONE, ISSUES,
        "pullRequest: {secretRef: {name: writer}}, inputs: [{path: ./, git: {url: 'https://host/a/b'}}]",
        "repositories: {urls: ['https://host/acme/shop', 'https://other/acme/shop']}"})
    void aValidSpecHasNoProblem(String spec) {
        assertNull(DeliveryRules.problem(TestTasks.spec(spec), true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"inputs: [] | exactly one input",
        "inputs: [" + GIT + ", " + GIT + "] | exactly one input",
        "inputs: [{path: .}] | is from git",
        "inputs: [{path: sub, git: {url: 'https://host/a/b', secretRef: {name: forge}}}] | has no path",
        "reuse: earlier | spec.reuse", "inputs: [{git: {url: 'https://host/a/b'}}] | needs a token that may write",
        "repositories: {urls: ['https://host/a/b']} | neither spec.inputs",
        "inputs: [], continues: x, repositories: {urls: ['https://host/a/b']} | nor spec.continues",
        "inputs: [], repositories: {urls: ['https://host/a/b']} | needs a token that may write"})
    void aPullRequestNeedsOneWholeRepositoryAndAToken(String change, String words) {
        assertContains(words, DeliveryRules.problem(TestTasks.spec(ONE, change), true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"schedule: null | a spec.schedule",
        "pullRequest: null | needs spec.pullRequest", "budget: null | needs spec.budget.tokens",
        "budget: {} | needs spec.budget.tokens", "pullRequest: {branch: swarm/x} | remove these fields",
        "pullRequest: {issue: 1} | remove these fields", "pullRequest: {number: 1} | belongs to one repository"})
    void anIssueLabelNeedsAScheduleABudgetAndABranchForEachIssue(String change, String words) {
        assertContains(words, DeliveryRules.problem(TestTasks.spec(ISSUES, change), true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"sandbox: null | true | false", "sandbox: null | false | true",
        "sandbox: true | false | true", "sandbox: false | true | true",
        "pullRequest: {secretRef: {name: forge}} | false | true",
        "sandbox: false, pullRequest: {secretRef: {name: writer}} | false | false"})
    void aTokenThatAModelCouldReadStopsIssuesAndIsAWarningForOtherTasks(String change, boolean sandboxes,
            boolean exposed) {
        var problem = DeliveryRules.problem(TestTasks.spec(ISSUES, change), sandboxes);
        assertEquals(exposed, problem != null && problem.contains("read the token that may write"), problem);

        var single = TestTasks.spec(ONE, "tools: [shell]", change);
        assertNull(DeliveryRules.problem(single, sandboxes));
        assertEquals(exposed, DeliveryRules.warning(single, sandboxes).isPresent());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"reviews: true | {} | reviews: needs spec.repositories.issueLabel",
        "issueLabel: swarm, logs: true | {} | logs: needs spec.repositories.reviews",
        "issueLabel: swarm, branches: [a] | {} | branches: needs spec.repositories.reviews",
        "issueLabel: swarm, reviews: true | {labels: [Swarm]} | labels: must not have the label swarm"})
    void reviewsNeedALabelThatTheSwarmDoesNotSetItself(String fields, String pullRequest, String words) {
        assertContains(words, DeliveryRules.problem(TestTasks.spec(ISSUES, "pullRequest: " + pullRequest,
                "repositories: {urls: ['https://host/acme/shop'], secretRef: {name: forge}, " + fields + "}"), true));
    }

    @Test
    void thereIsNoWarningWithoutAShellOrWithoutAPullRequest() {
        assertEquals(Optional.empty(), DeliveryRules.warning(TestTasks.spec(ONE), false));
        assertEquals(Optional.empty(),
                DeliveryRules.warning(TestTasks.spec(ONE, "tools: [shell], pullRequest: null"), false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://host/acme/shop", "https://host/acme/shop.git/", "https://HOST:443/Acme/Shop"})
    void aRepositoryMayBeThereOnlyOnceInAnySpelling(String second) {
        assertEquals("spec.repositories.urls: " + second + " is there twice.",
                problemOfUrls("https://host/acme/shop", second));
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://other/acme/cart", "http://host/acme/cart", "https://host:8443/acme/cart",
        "https://host.example/acme/cart"})
    void aSecretIsSentToOneServerOnly(String second) {
        assertContains(second + " is not on https://host;", problemOfUrls("https://host/acme/shop", second));
    }

    @Test
    void twoSpellingsOfAServerAreOneServer() {
        assertNull(problemOfUrls("https://host/acme/shop", "https://HOST:443/My%20Team/cart"));
        assertNull(problemOfUrls("http://[2001:db8::1]/acme/shop", "http://[2001:DB8::1]:80/acme/cart"));
    }

    @Test
    void aWrongAddressGetsAdviceWithoutItsPassword() {
        assertContains("write https://host/acme/cart.", problemOfUrls("https://host/acme/shop", "git@host:acme/cart"));

        var problem = String.valueOf(problemOfUrls("https://me:hunter2@host/acme/shop", "https://host/acme/cart"));
        assertContains("spec.repositories.urls: an address must not have a user or a password", problem);
        assertFalse(problem.contains("hunter2"), problem);
    }
}
