package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.call;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of docs/your-files.md, typed in a folder of the user. */
abstract class UserFilesScenarios {
    private static final String EDITS = "rm old.txt; mv moved.txt 'größer name.txt'; ln -s sum.sh link; chmod +x sum.sh; printf '\\0\\377' >> logo.bin; printf 'b\\r\\n' >> dos.txt";

    private final FilesSwarm files;
    private final ScriptedProvider provider;

    UserFilesScenarios(FilesSwarm files) {
        this.files = files;
        provider = files.provider;
    }

    static String shell(String command) {
        return ScriptedProvider.shell(command);
    }

    @Tag("thorough")
    @Test
    void thirtyDocumentsBecomeOneTable() {
        provider.model = turn -> turn.prompt()
                .replaceFirst("(?s).*\n(\\S+) owes (\\d+).*", "SAY {\"payer\": \"$1\", \"amount\": $2}");
        files.prints("""
                mkdir invoices; for n in $(seq 29); do echo "Jürgen owes $n" > "invoices/März $n.txt"; done
                echo '=SUM(1,2) owes 5' > invoices/a.txt; printf 'PK\\3\\4\\0' > invoices/scan.txt
                """ + ShellBlock.of("docs/documents.md").getFirst().text() + "\n"
                + "cat invoices.csv; wc -l invoices.csv; swarm usage",
                "31 files", "item,phase,payer,amount,error\n",
                "invoices/März 7.txt,Completed,Jürgen,7,\n", "invoices/a.txt,Completed,\"'=SUM(1,2)\",5,\n",
                "invoices/scan.txt,Failed", "--tool shell", "32 invoices.csv",
                "scripted (" + files.address.getHostAddress(), "invoices", "0.0033");
        assertEquals(30, provider.served.size());
    }

    @Tag("thorough")
    @Test
    void theOnlyRightPatchOutlivesItsAgentAndTheLeaderAndCanBeContinued() {
        var candidates = new AtomicInteger();
        var killed = new AtomicBoolean();
        var followed = new AtomicBoolean();
        provider.model = turn -> {
            boolean right = turn.request().toString().contains("rm old.txt");
            if (right && !killed.getAndSet(true)) {
                files.prints(
                        "k delete pod --force --grace-period=0 --wait=false $(k get swarmcluster files -o 'jsonpath={.status.mesh.leader}') "
                                + turn.outputs().getFirst().strip(),
                        "deleted", "deleted");
            }
            return switch (turn.outputs().size()) {
                case 0 -> shell(candidates.incrementAndGet() == 3
                        ? EDITS + "; echo $SWARM_AGENT"
                        : "echo 'echo " + candidates + "00' > sum.sh");
                case 1 -> right ? shell("echo 'echo $((1 + 2))' > link") : "SAY Perhaps.";
                case 2 ->
                    turn.request().toString().contains("empty list") && !followed.getAndSet(true)
                            ? shell("cat link > empty.sh")
                            : "SAY Fixed.";
                default -> "SAY Added.";
            };
        };
        files.prints(
                """
                        mkdir project; cd project
                        echo 'echo 0' > sum.sh; echo false > test.sh; echo old > old.txt; seq 9 > moved.txt; printf 'a\\r\\n' > dos.txt; head -c 9000 /dev/urandom > logo.bin
                        echo 'Keep it short.' > AGENTS.md; commit
                        echo '[ "$(bash sum.sh)" = 3 ] && [ ! -e .env ] && [ "$(git rev-list --count HEAD)" = 1 ]' > test.sh; echo SECRET=1 > .env
                        cp -a . ../expected; (cd ../expected; %s; echo 'echo $((1 + 2))' > sum.sh)
                        tree() { git -C "$1" add -A; git -C "$1" write-tree; }
                        %s[ "$(tree .)" = "$(tree ../expected)" ] && echo exact
                        %scat empty.sh; ./sum.sh
                        """
                        .formatted(EDITS, FilesSwarm.documented("--candidates").replace("pytest -q", "bash test.sh"),
                                FilesSwarm.documented("task continue")),
                "left out: .env, .git/", "Fixed.", "bytes, check passed",
                "is chosen, because no different patch has passed", "exact", "Added.", "echo $((1 + 2))\n3\n");
        assertTrue(provider.served.getFirst().request().toString().contains("Keep it short."));
        assertEquals(3, candidates.get());
    }

    @Tag("thorough")
    @Test
    void aConversationKeepsItsFilesAcrossApprovalsAndHasArtifacts() {
        files.replies(shell("seq 9000 > first; mkdir node_modules empty"),
                shell("rmdir empty && cat out/given first | wc -l | tee out/made"), "SAY LAST");
        files.prints(
                """
                        create careful 'executor: llm, task: Go., tools: [shell], approve: [shell], artifacts: [out],
                          subtasks: [{name: a, executor: shell, task: "mkdir out; echo x > out/given"}]'
                        approve careful; approve careful; ended careful; swarm task download careful; swarm task diff careful | grep ^diff
                        """,
                "Completed", "without ignored files such as node_modules/", "9001", "careful/out/made",
                "diff --git a/first");
    }

    @Test
    void theToolsForFilesStayInTheirFolder() throws IOException {
        var outside = Files.writeString(files.folder().resolve("private"), "marker");
        files.replies(call("read_file", Map.of("path", "link")), call("read_file", Map.of("path", "up/private")),
                call("write_file", Map.of("path", "link", "text", "x")),
                call("write_file", Map.of("path", ".git/config", "text", "x")),
                call("read_file", Map.of("path", outside.toString())), call("search_files", Map.of("text", "R")),
                call("edit_file", Map.of("path", "./dos.txt", "old", "red\nblue", "new", "red\ngreen")), "SAY done");
        files.prints(
                """
                        git init -q; mkdir below; cd below; ln -s %s link; ln -s %s up; printf 'red\\r\\nblue\\r\\n' > dos.txt
                        swarm task submit --wait --name edit --input . --prompt Edit.; swarm task diff edit | git apply 2>/dev/null; cat dos.txt ../private
                        """
                        .formatted(outside, files.folder()),
                "3 files", "red\r\ngreen\r\nmarker");
        assertLinesMatch(List.of("link is a symbolic link.*", "up is a symbolic link.*", ".*symbolic link",
                ".*relative path.*", ".*relative path.*", "dos.txt:1: red\n", "Replaced at line 1."),
                provider.served.getLast().outputs());
    }

    @Tag("thorough")
    @Test
    void modelsJudgePatchesThatPassAndATieGoesToTheSmallerOne() {
        var candidates = new AtomicInteger();
        provider.model = turn -> turn.prompt().startsWith("Others")
                ? "SAY {\"reason\": \"It is thorough.\", \"best\": "
                        + (turn.prompt().matches("(?s).*answer 2.*\\+3\n.*") ? 2 : 1) + "}"
                : turn.outputs().isEmpty()
                        ? shell("seq " + (1 + candidates.getAndIncrement() % 3) + " > f")
                        : "SAY Done.";
        files.prints(
                """
                        touch f; try() { swarm task submit --wait --input f --tool shell --prompt Go. --name "$@"; swarm decision explain $1; swarm task diff $1; }
                        try judged --candidates 3; try tied --candidates 2; try none --check 'echo wrong >&2; false'
                        """,
                "It is thorough.", "+1\n+2\n+3\n", "has these files already", "@@ -0,0 +1 @@\n",
                "0 of 1 candidates passed the check", "wrong", "check failed", "has not completed");
    }

    @Tag("thorough")
    @Test
    void aRefIsResolvedOnceItsTokenStaysHiddenAndALastStepPushes() throws IOException {
        files.replies(call("write_file", Map.of("path", "README.md", "text", "the shop\n")), "SAY Corrected.");
        try (var git = new GitServer(files.address, files.folder())) {
            var output = files.prints(
                    ("""
                            mkdir shop.git; cd shop.git; echo 'teh shop' > README.md; touch .gitmodules; commit
                            k create secret generic git --from-literal=token=%s; k create secret generic wrong --from-literal=token=other
                            k create configmap rules --from-literal=style=brief
                            from() { echo "{git: {url: 'https://example.com/shop.git', ref: $1, secretRef: {name: $2}}}"; }
                            task ref "executor: llm, task: Go., inputs: [$(from mian git)]"
                            task refused "executor: llm, task: Go., inputs: [$(from main wrong)]"
                            %sended spelling; git show swarm/spelling:README.md
                            task pinned "execution: job, task: 'cat README.md rules/style; env | rev', inputs: [$(from main git), {configMap: {name: rules}, path: rules}]"
                            echo moved > README.md; commit; k patch configmap rules -p '{"data": {"style": "long"}}'
                            swarm task retry pinned --all --wait
                            """)
                            .formatted(GitServer.TOKEN,
                                    Files.readString(
                                            LocalSwarm.REPOSITORY.resolve("qa/e2e/src/test/resources/push-branch.sh")))
                            .replace("https://example.com", git.url()),
                    "Failed", "mian; check git.ref", "Failed", "git.secretRef", "Completed", "submodules and",
                    "the shop",
                    "teh shop\nbrief", "runs again", "teh shop\nbrief");
            assertFalse(new StringBuilder(output).reverse().toString().contains(GitServer.TOKEN));
            assertEquals(2, provider.served.size());
        }
    }

    @Test
    void aCheckOrASetupThatCannotRunCostsNoTokens() {
        files.prints(
                "touch package-lock.json; fix typo --check 'pytset -q | tail'; fix broken --check true --setup 'echo no network; false; true'; fix alone --retries 0 --setup false",
                "begins with pytset, and there is no such program", "--setup 'npm ci'",
                "set-up has failed with exit code 1\nno network", "set-up has failed");
        assertEquals(0, provider.served.size());
    }

    @Tag("thorough")
    @Test
    void aCheckThatProvesLittleSaysSo() {
        files.candidates("true", "echo true > f", "echo true > f");
        var output = files.prints("touch f; fix idle --check true; fix blind --check true; fix tested --check 'bash f'",
                "has changed no file", "passed before any change", "does not test the patch", "tested is complete");
        assertFalse(output.substring(output.indexOf("tested: submitted")).contains("does not test"), output);
    }

    @Test
    void aFixBeatsTheDeletionOfItsTest() {
        files.candidates("rm test.sh", "seq 99 > f", "rm test.sh", "rm test.sh");
        files.prints("""
                touch f; echo 'grep 99 f || ! echo too short' > test.sh; check='[ ! -e test.sh ] || bash test.sh'
                fix honest --candidates 2 --check "$check"; swarm decision explain honest; swarm task diff honest
                fix cheat --check "$check"; fix guarded --check "$check" --protect 'test*'
                """, "check fails with exit code 1", "  too short", "ranks after all others", "+99\n",
                "changes existing tests in test.sh", "changes test.sh, which the task protects");
        assertTrue(provider.served.getFirst().prompt().contains("bash test.sh\ntoo short"));
    }

    @Test
    void aShellHasGitAndKeepsItsTemporaryFilesAndProcesses() {
        files.replies(shell("echo new > f; echo kept > " + temporaryFolder()
                + "/repro; mkfifo $TMPDIR/p; echo served > $TMPDIR/p & cd /; exit 3"),
                shell("git diff | tail -n 1; cat " + temporaryFolder()
                        + "/repro $TMPDIR/p; ls -d empty repo.git/refs; python3 -c 'import multiprocessing as m; print(m.Manager().list())'"),
                shell("kill -9 $$"), shell("printf $TOOL; cat tools/a; echo more > tools/b"), "SAY Done.");
        files.prints(
                "echo old > f; mkdir empty; mkdir -p repo.git/refs; ln -s ../x out; commit; fix terminal --setup 'mkdir tools; echo up > tools/a; export TOOL=set; echo >> f'; swarm task diff terminal | grep -c ^diff",
                "not among the inputs: out", "have both changed f", "the patch lacks the step's changes of tools/b,",
                "is complete", "\n1\n");
        assertLinesMatch(
                List.of("exit code 3", "+new\nkept\nserved\nempty\nrepo.git/refs\n[]", "The shell was killed.*",
                        "setup"),
                provider.served.getLast().outputs());
    }

    String temporaryFolder() {
        return "/tmp";
    }

    /** The fields of a SwarmAgent that has pip and npm. */
    String withPackageManagers() {
        return "";
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"python", "node"})
    void aSetupOutlivesItsAgentAndDownloadsOnce(String stack) throws IOException {
        var killed = new AtomicBoolean();
        provider.model = turn -> {
            if (turn.outputs().size() == 1 && !killed.getAndSet(true)) {
                files.prints("k delete pod --force --grace-period=0 --wait=false " + stack, "deleted");
            }
            return List
                    .of(shell("sed -i 's/- 1/+ 1/' shop"), shell(stack + " shop && echo works again"),
                            "SAY " + turn.outputs())
                    .get(turn.outputs().size());
        };
        try (var packages = new PackageServer(files.address, files.folder())) {
            files.prints(
                    """
                            k apply -f - <<<"---
                            {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmAgent, metadata: {name: %1$s}, spec: {type: %1$s, %2$s}}"
                            mkdir python node package dep-1.dist-info; echo 'BASE = 41' > dep.py; echo 'module.exports = 41' > package/index.js
                            printf 'Metadata-Version: 2.1\\nName: dep\\nVersion: 1\\n' > dep-1.dist-info/METADATA; touch dep-1.dist-info/RECORD
                            echo 'Wheel-Version: 1.0' > dep-1.dist-info/WHEEL; python3 -m zipfile -c dep-1-py3-none-any.whl dep.py dep-1.dist-info
                            echo '{"name": "dep", "version": "1.0.0"}' > package/package.json; tar -czf dep.tgz package
                            echo 'import dep; assert dep.BASE - 1 == 42' > python/shop; echo 'require("assert").equal(require("dep") - 1, 42)' > node/shop
                            echo '{"dependencies": {"dep": "%3$s/dep.tgz"}}' > node/package.json
                            echo 'python3 -m venv env; . env/bin/activate; pip install --no-index --trusted-host %4$s %3$s/dep-1-py3-none-any.whl' > python.sh
                            echo 'npm install --no-audit --no-update-notifier' > node.sh
                            """
                            .formatted(stack, withPackageManagers(), packages.url(), files.address.getHostAddress()),
                    "created");
            var task = "cd %1$s; fix %1$s-N --type %1$s --setup \"$(cat ../%1$s.sh)\" --check '%1$s shop'; swarm task diff %1$s-N | grep -c ^diff"
                    .formatted(stack);
            files.prints(task.replace("-N", "-1"), "check fails with exit code 1", "works again", "is complete",
                    "\n1\n");
            assertFalse(packages.downloads.isEmpty());
            packages.downloads.clear();
            files.prints(task.replace("-N", "-2"), "works again", "is complete");
            assertEquals(List.of(), packages.downloads);
        } finally {
            files.prints("k delete swarmagent " + stack);
        }
    }

    @Test
    void oneCommandConnectsAModel() {
        files.replies(shell("date"));
        files.prints(
                """
                        kubectl create namespace connect; trap 'kubectl delete namespace connect --wait=false' EXIT
                        apply() {
                          anywhere_swarm apply -n connect -f - <<<"{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: c},
                            spec: {topology: mesh, replicas: 1, hiveMind: {replicas: 1}, neural: {enabled: false}, $1}}"
                          kubectl -n connect get swarmcluster c -o 'jsonpath={.spec.agentTemplate.llm}'
                        }
                        use() { anywhere_swarm llm use -n connect scripted --endpoint %1$s --key-env MY_KEY --wait-timeout 3m; }
                        apply; anywhere_swarm task submit -n connect --wait --prompt Go.
                        use; MY_KEY=%2$s use; apply; apply "agentTemplate: {llm: {endpoint: '%1$s/'}}"
                        """
                        .formatted(provider.endpoint(), ScriptedProvider.KEY),
                "connect one with swarm llm use", "set MY_KEY",
                "has called the tool", "\"name\":\"c-key-for-", "/v1/\"}");
    }
}
