package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What docs/pull-requests.md says, with a real Gitea. */
abstract class PullRequestScenarios {
    private static final String CHECK = "--tool shell --prompt 'Fix it.' --check 'grep right f'";

    private final FilesSwarm files;
    private final ScriptedProvider provider;

    PullRequestScenarios(FilesSwarm files) {
        this.files = files;
        provider = files.provider;
    }

    private String onForge(String script, String... parts) throws IOException {
        var output = files.prints(files.gitea().functions() + """
                pr() { swarm task submit --wait --token-env TOKEN --pull-request --name "$@"; }
                shown() { k get swarmtask "$1" -o "jsonpath={.status.pullRequest.$2}"; }
                """ + script, parts);
        assertFalse(output.contains(files.gitea().swarmToken()), output);
        return output;
    }

    @Test
    void thePullRequestHasTheCheckedTreeAndRespectsWhatPeopleDo() throws IOException {
        var edits = "echo right > f; rm old; ln -s f link; chmod +x run; printf '\\0\\377' >> logo.bin; mkdir -p 'größer dir'; echo ü > 'größer dir/日本'";
        provider.model = turn -> switch (turn.outputs().size()) {
            case 0 -> {
                files.prints(
                        "cd shop; git checkout -q -b moved; echo later > moved; commit; git push -q origin moved:main; git checkout -q main");
                yield shell(edits
                        + "; env; cat /proc/*/environ /proc/*/cmdline 2>&1 | tr '\\0' ' ' | head -c 9000; grep -rahoE '\\b[0-9a-f]{40}\\b' . ~ /var/run/secrets | head -n 50");
            }
            case 1 -> turn.request().toString().contains("One more.")
                    ? shell("echo more > g")
                    : "SAY closes #1 @maintainer\u2028```\u2028/close";
            default -> "SAY Done.";
        };
        onForge("""
                mkdir shop; cd shop; echo wrong > f; touch old run; head -c 9000 /dev/urandom > logo.bin; repo shop
                pr exact --repo $FORGE/shop %s
                branch=$(shown exact branch); git fetch -q origin $branch; (%s); git add -A
                [ "$(git write-tree)" = "$(git rev-parse FETCH_HEAD^{tree})" ] && [ "$(git rev-parse main)" = "$(git rev-parse FETCH_HEAD^)" ] && echo same tree
                api maintainer GET shop/pulls/1 | field 'all["draft"], all["body"], "#1" in all["body"], "@maintainer" in all["body"]'
                swarm task continue exact --wait 'One more.'; git fetch -q origin $branch; git rev-list --count main..FETCH_HEAD; pulls shop
                git reset -q --hard FETCH_HEAD; echo mine > mine; commit; git push -q origin HEAD:$branch
                swarm task continue exact-2 --wait 'Again.'; git fetch -q origin $branch; git show FETCH_HEAD:mine
                api maintainer PATCH shop/pulls/1 '{"state": "closed"}' >/dev/null; swarm task retry exact-3 --wait; pulls shop
                k get events,swarmtasks -o yaml | grep -c $TOKEN; k logs -l component=operator --tail=-1 | grep -c $TOKEN
                """
                .formatted(CHECK, edits), "/maintainer/shop/pulls/1", "same tree", "(True, ",
                "the check fails with exit code 1", "The check passes with the patch", "candidate/0 has won",
                "Tokens: 200 input", "False, False)",
                "\n2\npulls: open.", "a person has committed", "\nmine\n", "a person has closed",
                "pulls: closed.\n0\n0\n");
        assertEquals(4, provider.served.size());
        assertFalse(provider.served.getLast().request().toString().contains(files.gitea().swarmToken()));
    }

    @Tag("thorough")
    @Test
    void aMissingRightCostsNoTokensAndAChangeOfCiNeedsConsent() throws IOException {
        files.replies(shell("echo right > f; mkdir -p .gitea/workflows; touch .gitea/workflows/a.yml"), "SAY Done.");
        onForge("""
                echo wrong > f; repo guarded; api maintainer DELETE guarded/collaborators/swarm
                pr rights --repo $FORGE/guarded %s; k get swarmtask rights -o 'jsonpath=usage: {.status.usage}.'
                api maintainer PUT guarded/collaborators/swarm '{"permission": "write"}'; swarm task retry rights --wait; pulls guarded
                k patch swarmtask rights --type merge -p '{"spec": {"pullRequest": {"allowCiChanges": true}}}'; swarm task retry rights --wait; pulls guarded
                """
                .formatted(CHECK), "the work has not begun", "usage: .", "changes .gitea/workflows/a.yml", "pulls: .",
                "/guarded/pulls/1", "pulls: open.");
        assertEquals(2, provider.served.size());
    }

    @Tag("thorough")
    @Test
    void eachRepositoryGetsARowAndARetryRepeatsOnlyThoseThatHaveFailed() throws IOException {
        onForge("""
                for name in one same broken; do (mkdir $name; cd $name; echo $name > f; repo $name); echo $FORGE/$name; done > list
                pr many --repos list --retries 0 --parallelism 2 -- sh -c 'cat f; ! grep -q broken f || [ -n "$SWARM_PARAM_FIXED" ] || exit 17; sed -i /same/!d f'
                swarm task retry many --wait --param fixed=yes; swarm task items many -o csv
                k get swarmtasks -l swarm.claudeflow.io/template=$(k get swarmtask many -o 'jsonpath={.metadata.uid}') -o 'jsonpath={.items[*].status.attempts}.'
                swarm task submit --repos list --token-env TOKEN --parallelism 1 --name halted -- sleep 99
                k wait --for=jsonpath='{.status.repositories.created}'=1 swarmtask/halted; swarm task cancel halted; ended halted
                """,
                "/one/pulls/1", "exit code 17", "/broken/pulls/1", "2 1 1.",
                "Cancelled: 0 of 3 repositories completed, 3 cancelled");
    }

    @Tag("thorough")
    @Test
    void aLabelLeadsToOnePullRequestAndOneCommentThoughTheOperatorIsKilledAfterEachStep() throws IOException {
        files.replies(shell("echo right > f"), "SAY Fixed.");
        var functions = files.gitea().functions();
        files.prints(functions
                + """
                        echo wrong > f; repo tracker; api maintainer POST tracker/labels '{"name": "swarm", "color": "#00aabb"}'
                        api stranger POST tracker/issues '{"title": "It is wrong, closes #2 @maintainer", "body": "The marker-text."}'
                        api stranger POST tracker/issues '{"title": "Harmless", "body": "Harmless."}'
                        api stranger POST tracker/issues/1/comments '{"body": "marker-stranger"}'; api maintainer POST tracker/issues/1/comments '{"body": "marker-maintainer"}'
                        for n in 1 2; do api maintainer POST tracker/issues/$n/labels '{"labels": ["swarm"]}'; done
                        sleep 2; api stranger PATCH tracker/issues/2 '{"body": "Now harmful."}'
                        """);
        Set<String> killed = ConcurrentHashMap.newKeySet();
        files.gitea().afterRequest = request -> {
            if (request.matches("POST .*(git-receive-pack|/pulls|/1/comments)") && killed.add(request)) {
                files.prints("k delete pod -l component=operator --force --grace-period=0", "deleted");
            }
        };
        files.prints(functions
                + """
                        swarm task submit --name watch --repo $FORGE/tracker --token-env TOKEN --issue-label swarm --tokens 9000 %s
                        said() { api maintainer GET tracker/issues/$1/comments | field '[c["body"] for c in all if c["user"]["login"] == "swarm"]'; }
                        for _ in $(seq 240); do said 1 | grep -q 'has opened' && break; sleep 1; done
                        said 1 | grep -o swarm-issue | wc -l; said 1; said 2; pulls tracker; git ls-remote origin 'refs/heads/swarm/*' | wc -l
                        api maintainer GET tracker/pulls/3 | field 'all["title"], all["body"]'
                        k delete swarmtask -l swarm.claudeflow.io/template; k patch swarmtask watch --type merge -p '{"spec": {"priority": 60}}'
                        k wait --for=jsonpath='{.status.observedGeneration}'=2 swarmtask/watch; sleep 3; k get swarmtasks | grep -c ^issue-; k delete swarmtask watch
                        """
                        .formatted(CHECK),
                "\n1\n", "has opened", "was edited after the label", "pulls: open.\n1\n",
                "Issue 1: It is wrong, closes 2 maintainer", "Closes #1", "condition met\n0\n");
        assertEquals(3, killed.size());
        assertEquals(2, provider.served.size());
        assertTrue(provider.served.getFirst().prompt().matches("(?s).*marker-text.*marker-maintainer.*"));
        assertFalse(provider.served.getFirst().prompt().contains("marker-stranger"));
    }

    @Test
    @Tag("thorough")
    void newWorkAfterAMergeIsNotReportedAsDeliveredAndLineEndingsAreWarnedOf() throws IOException {
        onForge("""
                echo '*.txt text' > .gitattributes; repo merged; pr merged --repo $FORGE/merged -- sh -c 'printf "a\\r\\n" > dos.txt'
                api maintainer PATCH merged/pulls/1 '{"title": "Ready"}' >/dev/null
                for _ in $(seq 30); do api maintainer POST merged/pulls/1/merge '{"Do": "merge"}' | grep -q message || break; sleep 1; done
                echo 'touch other' | swarm task retry merged --all --wait -f -; pulls merged
                """,
                "dos.txt now has CRLF", "/merged/pulls/1", "has been merged already", "pulls: closed.");
    }

    /** The backup is made while the first repository's script runs, and before the second one has a task. */
    @Test
    @Tag("thorough")
    void aSwarmThatIsRestoredFromAnEarlierBackupOpensNoSecondPullRequest() throws IOException {
        onForge("""
                for name in first second; do (mkdir $name; cd $name; touch f; repo $name); done
                kubectl create namespace restored; trap 'kubectl delete namespace restored --wait=false' EXIT
                k() { kubectl -n restored "$@"; }; swarm() { anywhere_swarm "$@" -n restored; }
                start() {
                  swarm apply -f - <<<"{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: c},
                    spec: {topology: mesh, replicas: 1, memory: {replication: 1}, neural: {enabled: false}, hiveMind: {replicas: 1, backupEnabled: true, $1}}}"
                  k wait --for=condition=Ready swarmcluster/c --timeout=5m
                }
                start; anywhere_swarm task submit -n restored --name both --repo $FORGE/first --repo $FORGE/second --token-env TOKEN --pull-request \\
                  --parallelism 1 -- sh -c 'sleep 20; date +%N > f'
                k wait --for=jsonpath='{.status.repositories.created}'=1 swarmtask/both; id=$(swarm backup create); ended both; pulls first; pulls second
                k delete swarmtasks --all; k delete swarmcluster c --timeout=5m; start "restoreFrom: $id"
                k get swarmtask both -o 'jsonpath={.status.phase}'; k patch swarmtask both --type merge -p '{"spec": {"suspend": false}}'
                ended both; pulls first; pulls second; k get swarmtasks --no-headers | wc -l
                """,
                "pull requests: 2", "pulls: open.\npulls: open.", "Suspended", "pull requests: 2",
                "pulls: open.\npulls: open.\n3\n");
    }

    @Test
    @Tag("thorough")
    void aScheduleKeepsOneOpenPullRequestWhileItsBaseMoves() throws IOException {
        onForge("""
                touch f; repo nightly
                create nightly "task: 'date +%N > f', schedule: {cron: '@every 1m', keep: 0}, pullRequest: {},
                  repositories: {urls: ['$FORGE/nightly'], secretRef: {name: nightly}}" && k create secret generic nightly --from-literal=token=$TOKEN
                tip() { git fetch -q origin '+refs/heads/swarm/*:refs/tips/*'; git for-each-ref --format='%(parent)' refs/tips; }
                follows() { for _ in $(seq 150); do [ "$(tip)" = "$(git rev-parse main)" ] && echo follows && break; sleep 1; done; }
                follows; swarm task submit --from nightly --name by-hand --wait; pulls nightly
                echo later > g; commit; git push -q origin main; follows; sleep 3; pulls nightly; swarm task items nightly
                swarm task items by-hand; k delete swarmtask nightly
                """,
                "follows", "/nightly/pulls/1", "pulls: open.", "follows", "pulls: open.", "/nightly/pulls/1",
                "by-hand-nightly", "/nightly/pulls/1");
    }
}
