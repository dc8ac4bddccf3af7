package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.contract.ForgeContract.assertRefused;
import static io.claudeflow.swarm.forges.contract.Project.BRANCH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.adapter.MockServer.Response;
import io.claudeflow.swarm.forges.contract.Project;
import io.claudeflow.swarm.forges.contract.ReviewsContract;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What only GitHub does: its kinds of tokens, its hosts and its permissions. */
class GitHubIT implements MockContract {
    private final MockServer server;
    private final Project project;

    GitHubIT(@TempDir Path folder) throws IOException {
        server = new MockGitHub(folder.resolve("server")).start();
        project = new Project(server, "shop", folder);
    }

    @Override
    public MockServer server() {
        return server;
    }

    @Override
    public Project project() {
        return project;
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    private void answer(String pathPattern, Response response) {
        server.interceptor = request -> Optional.of(response).filter(_ -> request.path().matches(pathPattern));
    }

    @Test
    void anAppRecognisesItsCommentsAfterItsTokenIsRenewedAndNobodyElses() {
        project.clone.push("main");
        long issue = server.openIssue("shop", "title");
        var first = project.open("ghs_1" + server.token("app"));
        first.checkAccess(true);
        first.comment(issue, "Started");
        project.open(server.token("stranger")).comment(issue, "Started");
        project.open("ghs_2" + server.token("robot")).comment(issue, "Started");

        assertEquals(List.of("app[bot] true true", "stranger false false", "robot[bot] false true"),
                project.open("ghs_3" + server.token("app"))
                        .comments(issue)
                        .stream()
                        .map(comment -> comment.user() + " " + comment.own() + " " + comment.bot())
                        .toList());
    }

    @Test
    void aFineGrainedTokenOfACollaboratorIsNamedAsTheCause(@TempDir Path folder) {
        var token = "github_pat_" + server.token("stranger");
        assertRefused("does not work for a collaborator", () -> project.open(token).checkAccess(false));
        var ofOrganisation = server.forges(folder)
                .open(server.origin() + "/acme/shop", new Forge.Credentials("", token));
        assertRefused("needs acme as its resource owner", () -> ofOrganisation.checkAccess(false));

        answer(".*/repos/maintainer/shop", Response.error(404, "Not Found"));
        assertRefused("does not work for a collaborator", () -> project.open(token).checkAccess(false));
        assertRefused("check the address",
                () -> project.open("github_pat_" + server.token("maintainer")).checkAccess(false));
        assertRefused("check the address", () -> project.open("ghp_" + server.token("stranger")).checkAccess(false));
    }

    @Test
    void theSettingThatKeepsActionsFromOpeningPullRequestsIsNamed() {
        project.clone.push("main");
        var refusal = Response.error(403, "GitHub Actions is not permitted to create or approve pull requests.");
        server.interceptor = request -> Optional.of(refusal)
                .filter(_ -> request.method().equals("POST") && request.path().endsWith("/pulls"));

        assertRefused("turn on 'Allow GitHub Actions", () -> project.forge.checkAccess(false));
        assertRefused("turn on 'Allow GitHub Actions",
                () -> project.forge.open(new Forge.Proposal(BRANCH, "main", "Fix", "", true, List.of())));
    }

    @Test
    void aTokenThatMayNotReadChecksGetsTheRunsOfActionsOrAWarning() {
        var pull = ReviewsContract.openDraft(project);
        server.reviewers().report("shop", pull, "lint", false);
        server.reviewers().report("shop", pull, "tests", false);
        var refusal = Response.error(403, "Resource not accessible by personal access token");

        answer(".*/check-runs", refusal);
        var checks = project.forge.reviews().failedChecks(pull);
        assertEquals(List.of("lint", "tests"), checks.failed().stream().map(Reviews.FailedCheck::name).toList());
        assertEquals(List.of(), checks.warnings());

        answer(".*/(check-runs|runs|status)", refusal);
        var warnings = project.forge.reviews().failedChecks(pull).warnings().toString();
        assertTrue(warnings.contains("Commit statuses: read") && warnings.contains("Actions: read"), warnings);
    }

    @Test
    void aDiffWithoutTheLinesOfALargeFileIsNotComplete() {
        answer(".*/files",
                Response.of(200, List.of(Map.of("filename", "large", "status", "modified", "changes", 50_000),
                        Map.of("filename", "new", "status", "added", "changes", 1, "patch", "@@ -0,0 +1 @@\n+1"))));

        assertEquals(new Reviews.Diff(
                "diff --git a/large b/large\ndiff --git a/new b/new\n--- /dev/null\n+++ b/new\n@@ -0,0 +1 @@\n+1\n",
                false), project.forge.reviews().diff(1, 1_000));
    }

    @Test
    void aRuleThatLetsTheUserPassOrThatIsHiddenIsNoObstacle() {
        server.reviewers().forbid("shop", "swarm/");
        assertEquals(List.of(), project.open(server.token("maintainer")).rules(BRANCH));
        server.interceptor = request -> Optional.of(Response.error(403, "Forbidden"))
                .filter(_ -> request.path().matches(".*/(rules/.*)"));
        assertEquals(List.of(), project.forge.rules(BRANCH));
    }

    @Test
    void aRuleForAllBranchesThatDemandsPullRequestsProtectsThem() {
        project.clone.push("renovate/x");
        server.ruleForAllBranches("shop", false);
        server.repository("shop").generalRules.add(Map.of("type", "pull_request"));
        assertTrue(project.open(server.token("maintainer")).reviews().isProtected("renovate/x"));
    }

    private List<String> subjects(String branch) {
        return project.forge.rules(branch)
                .stream()
                .map(rule -> (rule.subject() + " " + rule.pattern()).strip())
                .toList();
    }

    @Test
    void rulesetsDifferForANewBranchAndForOneThatExists() {
        project.clone.push("swarm/old");
        var rules = server.repository("shop").generalRules;
        rules.addAll(List.of(Map.of("type", "deletion"), Map.of("type", "pull_request"),
                Map.of("type", "required_status_checks", "parameters", Map.of("do_not_enforce_on_create", true)),
                Map.of("type", "branch_name_pattern", "parameters", Map.of("operator", "starts_with", "pattern", "f.")),
                Map.of("type", "committer_email_pattern", "parameters",
                        Map.of("operator", "ends_with", "pattern", "@acme.com"))));
        assertEquals(List.of("BRANCH_NAME ^\\Qf.\\E", "AUTHOR_ADDRESS \\Q@acme.com\\E$"), subjects(BRANCH));
        assertEquals(List.of("PUSH", "PUSH", "AUTHOR_ADDRESS \\Q@acme.com\\E$"), subjects("swarm/old"));

        rules.clear();
        rules.addAll(List.of(Map.of("type", "workflows"), Map.of("type", "non_fast_forward"),
                Map.of("type", "required_linear_history")));
        assertEquals(List.of("PUSH", "HISTORY"), subjects(BRANCH));
    }

    @Test
    void theOlderRuleIsReadWithoutTheRightsOfAnAdministrator() {
        project.clone.push(BRANCH);
        server.reviewers().protect("shop", BRANCH);
        assertEquals(List.of(), subjects(BRANCH));
        server.repository("shop").olderRule.putAll(Map.of("viewerCanPush", false, "requiresSignatures", true));
        assertEquals(List.of("PUSH", "SIGNATURE"), subjects(BRANCH));
    }

    @Test
    void aBaseThatDemandsSignaturesGivesAWarning() {
        List.of("main", BRANCH).forEach(branch -> project.clone.push(branch));
        server.reviewers().protect("shop", "main");
        server.repository("shop").olderRule.put("requiresSignatures", true);

        assertEquals(List.of(), subjects(BRANCH));
        var opened = project.forge.open(new Forge.Proposal(BRANCH, "main", "Fix", "", true, List.of()));
        assertTrue(opened.warnings().getFirst().contains("demands signed commits on main"), opened::toString);
    }
}
