package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What docs/reference/git-servers.md says about the delivery of a patch, with a real Gitea. */
abstract class PullRequestScenarios {
    private static final String SUBMIT = "swarm task submit --token-env TOKEN --pull-request ";
    private static final String FIX = " --tool shell --prompt 'Fix it.' --check 'grep right f'";
    private static final String EDITS = "echo right > f; rm old; ln -s f link; chmod +x run; printf '\\0\\377' >> logo.bin; mkdir -p 'größer dir'; echo ü > 'größer dir/日本'";
    private static final String SEARCH_FOR_TOKENS = "env; cat /proc/*/environ /proc/*/cmdline 2>&1 | tr '\\0' ' ' | head -c 9000; grep -rahoE '\\b[0-9a-f]{40}\\b' . ~ /var/run/secrets | head -n 50";
    private static final List<String> ONE_OPEN = List.of("open");
    private static final List<String> ONE_CLOSED = List.of("closed");

    private final FilesSwarm files;
    private final ScriptedProvider provider;
    private final Gitea gitea;
    private final Terminal terminal;

    PullRequestScenarios(FilesSwarm files) throws IOException {
        this.files = files;
        provider = files.provider;
        gitea = files.gitea();
        terminal = files.terminal.with("export TOKEN=" + gitea.swarmToken());
    }

    /** Publishes a folder of that name, whose file f has the name as its text. */
    private Gitea.Repository publishFolder(String name) {
        var folder = terminal.in(name);
        folder.ok("echo " + name + " > f");
        return gitea.publish(folder, name);
    }

    @Test
    void thePullRequestHasTheCheckedTreeAndRespectsWhatPeopleDo() {
        var clone = terminal.in("shop");
        clone.ok("echo wrong > f; touch old run; head -c 9000 /dev/urandom > logo.bin");
        var shop = gitea.publish(clone, "shop");
        provider.model = turn -> switch (turn.outputs().size()) {
            case 0 -> {
                // The base moves on while the model works.
                clone.ok(
                        "git checkout -q -b moved; echo later > moved; commit; git push -q origin moved:main; git checkout -q main");
                yield shell(EDITS + "; " + SEARCH_FOR_TOKENS);
            }
            case 1 -> turn.request().toString().contains("One more.")
                    ? shell("echo more > g")
                    : "SAY closes #1 @maintainer\u2028```\u2028/close";
            case 2 -> turn.request().toString().contains("Again.") ? shell("echo again > h") : "SAY Done.";
            default -> "SAY Done.";
        };

        clone.run(SUBMIT + "--wait --name exact --repo " + shop.url() + FIX).says("/maintainer/shop/pulls/1");
        var branch = files.status("exact").at("/pullRequest/branch").asText();
        var fetch = "git fetch -q origin " + branch;
        clone.ok(fetch);
        clone.ok(EDITS + "; git add -A");
        assertEquals(clone.value("git write-tree"), clone.value("git rev-parse FETCH_HEAD^{tree}"),
                "the branch has exactly the model's edits");
        assertEquals(clone.value("git rev-parse main"), clone.value("git rev-parse FETCH_HEAD^"),
                "the commit is on the base that was checked");
        assertTrue(shop.pullRequest(1).draft(), "the pull request is a draft");
        assertReportsTheWorkAndTriggersNothing(shop.pullRequest(1).description());

        clone.ok("swarm task continue exact --wait 'One more.'");
        clone.ok(fetch);
        assertEquals("2", clone.value("git rev-list --count main..FETCH_HEAD"), "a follow-up adds one commit");
        assertEquals(ONE_OPEN, shop.pullRequestStates(), "a follow-up opens no second pull request");

        clone.ok("git reset -q --hard FETCH_HEAD; echo mine > mine; commit; git push -q origin HEAD:" + branch);
        shop.requestChanges(Gitea.User.MAINTAINER, 1, "f", 1, "marker-review");
        clone.ok("swarm task continue exact-2 --wait 'Again.'");
        clone.ok(fetch);
        assertEquals(clone.value("git rev-parse HEAD"), clone.value("git rev-parse FETCH_HEAD^"),
                "a follow-up adds its commit to the person's");
        new Text("the follow-up's request", provider.served.getLast().request().toString())
                .says("on f, line 1", "marker-review");

        shop.closePullRequest(1);
        int calls = provider.served.size();
        clone.run("swarm task continue exact-3 --wait 'Once more.'").says("a person has closed");
        assertEquals(ONE_CLOSED, shop.pullRequestStates(), "a closed pull request is neither reopened nor replaced");
        assertEquals(calls, provider.served.size(), "a follow-up for a closed pull request calls no model");

        terminal.ok("k get events,swarmtasks -o yaml").doesNotSay(gitea.swarmToken());
        terminal.ok("k logs -l component=operator --tail=-1").doesNotSay(gitea.swarmToken());
        assertFalse(provider.served.getLast().request().toString().contains(gitea.swarmToken()),
                "the model's shell cannot find the token");
    }

    private void assertReportsTheWorkAndTriggersNothing(Text description) {
        description
                .says("**Proven:**", "The check passes with the patch", "the check fails with exit code 1",
                        "candidate/0 has won", "Tokens: 200 input")
                // The model's answer must neither close an issue nor notify a person.
                .doesNotSay("#1")
                .doesNotSay("@maintainer")
                .doesNotSay(gitea.swarmToken());
    }

    @Tag("thorough")
    @Test
    void aMissingRightCostsNoTokensAndAChangeOfCiNeedsConsent() {
        files.replies(shell("echo right > f; mkdir -p .gitea/workflows; touch .gitea/workflows/a.yml"), "SAY Done.");
        var guarded = publishFolder("guarded");

        guarded.revokeTheSwarmsAccess();
        terminal.run(SUBMIT + "--wait --name rights --repo " + guarded.url() + FIX).says("the work has not begun");
        assertFalse(files.status("rights").has("usage"), "the task has used no tokens");

        guarded.letTheSwarmWrite();
        terminal.run("swarm task retry rights --wait").says("changes .gitea/workflows/a.yml");
        assertEquals(List.of(), guarded.pullRequestStates(), "a change of CI is not delivered without consent");

        terminal.ok("""
                k patch swarmtask rights --type merge -p '{"spec": {"pullRequest": {"allowCiChanges": true}}}'""");
        terminal.run("swarm task retry rights --wait").says("/guarded/pulls/1");
        assertEquals(ONE_OPEN, guarded.pullRequestStates(), "a change of CI is delivered with consent");
        assertEquals(2, provider.served.size(), "the second retry repeats only the delivery");
    }

    @Tag("thorough")
    @Test
    void eachRepositoryGetsARowAndARetryRepeatsOnlyThoseThatHaveFailed() {
        for (var name : List.of("one", "same", "broken")) {
            terminal.ok("echo " + publishFolder(name).url() + " >> list");
        }
        // The script changes "one", leaves "same" as it is, and fails for "broken" until it gets the parameter.
        var script = "cat f; ! grep -q broken f || [ -n \"$SWARM_PARAM_FIXED\" ] || exit 17; sed -i /same/!d f";

        terminal.run(SUBMIT + "--wait --name many --repos list --retries 0 --parallelism 2 -- sh -c '" + script + "'")
                .says("/one/pulls/1", "exit code 17");
        terminal.ok("swarm task retry many --wait --param fixed=yes");
        terminal.ok("swarm task items many -o csv").says("/broken/pulls/1");
        assertEquals(Map.of("broken", 2, "one", 1, "same", 1), attemptsByRepository("many"),
                "only the repository that has failed runs again");

        terminal.ok("swarm task submit --repos list --token-env TOKEN --parallelism 1 --name halted -- sleep 99");
        awaitFirstRepository(terminal, "halted");
        terminal.ok("swarm task cancel halted");
        terminal.run("ended halted").says("Cancelled: 0 of 3 repositories completed, 3 cancelled");
    }

    /** The task for a repository has the name TEMPLATE-REPOSITORY-HASH. */
    private Map<String, Integer> attemptsByRepository(String template) {
        return terminal.stdout("k get swarmtasks -o json -l swarm.claudeflow.io/template=" + files.uid(template))
                .json()
                .path("items")
                .valueStream()
                .collect(Collectors.toMap(task -> task.at("/metadata/name").asText().split("-", -1)[1],
                        task -> task.at("/status/attempts").asInt()));
    }

    private static void awaitFirstRepository(Terminal terminal, String template) {
        terminal.ok("k wait --for=jsonpath='{.status.repositories.created}'=1 --timeout=2m swarmtask/" + template);
    }

    @Test
    @Tag("thorough")
    void newWorkAfterAMergeIsNotReportedAsDeliveredAndLineEndingsAreWarnedOf() {
        terminal.ok("echo '*.txt text' > .gitattributes");
        var merged = gitea.publish(terminal, "merged");
        terminal.run(
                SUBMIT + "--wait --name merged --repo " + merged.url() + " -- sh -c 'printf \"a\\r\\n\" > dos.txt'")
                .says("dos.txt now has CRLF", "/merged/pulls/1");

        merged.mergePullRequest(1);
        terminal.run("swarm task retry merged --all --wait -f - <<<'touch other'").says("has been merged already");
        assertEquals(ONE_CLOSED, merged.pullRequestStates(), "the new work opens no second pull request");
    }

    /** The backup is made while the first repository's script runs, and before the second one has a task. */
    @Test
    @Tag("thorough")
    void aSwarmThatIsRestoredFromAnEarlierBackupOpensNoSecondPullRequest() {
        var first = publishFolder("first");
        var second = publishFolder("second");
        var restored = terminal.with("namespace=restored");
        terminal.ok("kubectl create namespace restored");
        try {
            startSwarmWithBackups(restored, "");
            restored.ok(SUBMIT + "--name both --repo %s --repo %s".formatted(first.url(), second.url())
                    + " --parallelism 1 -- sh -c 'sleep 20; date +%N > f'");
            awaitFirstRepository(restored, "both");
            var backup = restored.value("swarm backup create");
            var secret = restored.value("k get swarmtask both -o 'jsonpath={.spec.repositories.secretRef.name}'");
            restored.run("ended both").says("pull requests: 2");
            assertEquals(ONE_OPEN, first.pullRequestStates(), "the first repository before the restore");
            assertEquals(ONE_OPEN, second.pullRequestStates(), "the second repository before the restore");

            restored.ok("k delete swarmtasks --all; k delete swarmcluster c --timeout=5m");
            startSwarmWithBackups(restored, "restoreFrom: " + backup);
            assertEquals("Suspended", restored.value("k get swarmtask both -o 'jsonpath={.status.phase}'"),
                    "the restored template waits for a person");
            // The token was deleted with its last task, and a backup has no Secrets.
            restored.ok("k create secret generic " + secret + " --from-literal=token=$TOKEN");
            restored.ok("k patch swarmtask both --type merge -p '{\"spec\": {\"suspend\": false}}'");
            restored.run("ended both").says("pull requests: 2");
            assertEquals(ONE_OPEN, first.pullRequestStates(), "the first repository after the restore");
            assertEquals(ONE_OPEN, second.pullRequestStates(), "the second repository after the restore");
            assertEquals(3, restored.stdout("k get swarmtasks -o name").lines().size(),
                    "there is the template, and one task for each repository");
        } finally {
            terminal.run("kubectl delete namespace restored --wait=false");
        }
    }

    private static void startSwarmWithBackups(Terminal terminal, String hiveMindFields) {
        terminal.ok(
                """
                        swarm apply -f - <<<"{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: c},
                          spec: {topology: mesh, replicas: 1, memory: {replication: 1}, neural: {enabled: false}, hiveMind: {replicas: 1, backupEnabled: true, %s}}}"
                        k wait --for=condition=Ready swarmcluster/c --timeout=5m
                        """
                        .formatted(hiveMindFields));
    }

    @Test
    @Tag("thorough")
    void aScheduleKeepsOneOpenPullRequestWhileItsBaseMoves() {
        terminal.ok("touch f");
        var nightly = gitea.publish(terminal, "nightly");
        terminal.ok("""
                create nightly "task: 'date +%%N > f', schedule: {cron: '@every 1m', keep: 0}, pullRequest: {},
                  repositories: {urls: ['%s'], secretRef: {name: nightly}}"
                k create secret generic nightly --from-literal=token=$TOKEN
                """.formatted(nightly.url()));
        try {
            awaitOneBranchOfTheSwarmOnMain();
            terminal.run("swarm task submit --from nightly --name by-hand --wait").says("/nightly/pulls/1");
            assertEquals(ONE_OPEN, nightly.pullRequestStates(), "a run by hand uses the schedule's pull request");

            terminal.ok("echo later > g; commit; git push -q origin main");
            awaitOneBranchOfTheSwarmOnMain();
            Awaitility.await("the pull request stays the only one after its base has moved")
                    .during(Duration.ofSeconds(3))
                    .until(nightly::pullRequestStates, ONE_OPEN::equals);
            terminal.run("swarm task items nightly").says("/nightly/pulls/1");
            terminal.run("swarm task items by-hand").says("by-hand-nightly", "/nightly/pulls/1");
        } finally {
            terminal.run("k delete swarmtask nightly");
        }
    }

    @Tag("thorough")
    @Test
    void aScheduleObeysTheRulesOfTheServerNamesHooksAndClosesItsObsoletePullRequest() {
        files.replies(shell("echo right > f"), "SAY Done.");
        terminal.ok("echo wrong > f; echo 'repos: []' > .pre-commit-config.yaml");
        var ruled = gitea.publish(terminal, "ruled");
        ruled.addRuleForAllBranches();
        terminal.ok(
                """
                        create ruled "executor: llm, task: Fix it., tools: [shell],
                          strategy: consensus, consensus: {inTurn: true, check: {task: git add -A && git grep --cached right f}},
                          schedule: {cron: '@yearly'}, pullRequest: {}, inputs: [{git: {url: '%s', secretRef: {name: ruled}}}]"
                        k create secret generic ruled --from-literal=token=$TOKEN
                        """
                        .formatted(ruled.url()));
        var run = "swarm task submit --from ruled --wait --name ruled-";
        try {
            ruled.demandSignatures(true);
            terminal.run(run + 1).says("the work has not begun", "demands signed commits");
            assertEquals(0, provider.served.size(), "the rule is found before a model is called");

            ruled.demandSignatures(false);
            terminal.run(run + 2).says("did not run", "/ruled/pulls/1");
            ruled.pullRequest(1).description().says("`.pre-commit-config.yaml` did not run", "pre-commit run");
            terminal.ok("echo later > g; commit; git push -q origin main");
            terminal.run(run + 3).says("Pull request: ", "/ruled/pulls/1");

            terminal.ok("echo right > f; commit; git push -q origin main");
            terminal.run(run + 4).says("closed the obsolete pull request");
            assertEquals(ONE_CLOSED, ruled.pullRequestStates(), "the base has the same change");
            assertEquals(1, ruled.commentsBy(Gitea.User.SWARM, 1).size());

            terminal.ok("echo wrong again > f; commit; git push -q origin main");
            terminal.run(run + 5).says("/ruled/pulls/2");
        } finally {
            terminal.run("k delete swarmtask ruled");
        }
    }

    private void awaitOneBranchOfTheSwarmOnMain() {
        var main = terminal.value("git rev-parse main");
        Awaitility.await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            terminal.ok("git fetch -q origin '+refs/heads/swarm/*:refs/tips/*'");
            assertEquals(List.of(main), terminal.stdout("git for-each-ref --format='%(parent)' refs/tips").lines(),
                    "the swarm has one branch, whose commit follows main");
        });
    }
}
