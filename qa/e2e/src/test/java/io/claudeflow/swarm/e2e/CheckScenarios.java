package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check and the set-up of a task, and the shell in which its model works. */
abstract class CheckScenarios {
    private final FilesSwarm files;
    private final ScriptedProvider provider;
    private final Terminal terminal;

    CheckScenarios(FilesSwarm files) {
        this.files = files;
        provider = files.provider;
        terminal = files.terminal;
    }

    /** A folder in which a sandbox may keep temporary files. */
    String temporaryFolder() {
        return "/tmp";
    }

    /** The fields of a SwarmAgent that has pip and npm. */
    String withPackageManagers() {
        return "";
    }

    @Test
    void aCheckOrASetupThatCannotRunCostsNoTokens() {
        terminal.ok("touch package-lock.json");
        terminal.run("fix typo --check 'pytset -q | tail'")
                .says("begins with pytset, and there is no such program", "--setup 'npm ci'");
        terminal.run("fix broken --check true --setup 'echo no network; false; true'")
                .says("set-up has failed with exit code 1\nno network");
        terminal.run("fix alone --retries 0 --setup false").says("set-up has failed");
        assertEquals(0, provider.served.size(), "no task calls the model");
    }

    @Tag("thorough")
    @Test
    void aCheckThatProvesLittleSaysSo() {
        files.candidates("true", "echo true > f", "echo true > f");
        terminal.ok("touch f");
        terminal.run("fix idle --check true").says("has changed no file");
        terminal.run("fix blind --check true").says("does not test the patch", "Not proven: the patch adds no test");
        terminal.run("fix tested --check 'bash f'").says("tested is complete").doesNotSay("does not test");
    }

    @Test
    void aCheckReachesItsOwnServer() {
        files.candidates("echo right > f");
        terminal.ok(
                """
                        echo 'import socket; own = socket.create_server(("127.0.0.1", 0)); socket.create_connection(own.getsockname())' > serve.py
                        """);

        terminal.ok("fix served --candidates 1 --check 'python3 serve.py && grep -q right f'").says("Proven:");
    }

    @Test
    void aFixBeatsTheDeletionOfItsTest() {
        files.candidates("rm test.sh", "seq 99 > f", "rm test.sh", "rm test.sh");
        terminal.ok("touch f; echo 'grep 99 f || ! echo too short' > test.sh");
        var check = " --check '[ ! -e test.sh ] || bash test.sh'";

        terminal.run("fix honest --candidates 2" + check).says("check fails with exit code 1", "  too short");
        terminal.run("swarm decision explain honest").says("a proven patch ranks before all others");
        terminal.run("swarm task diff honest").says("+99\n");
        new Text("the prompt", provider.served.getFirst().prompt()).says("bash test.sh\ntoo short");

        terminal.run("fix cheat" + check).says("The swarm distrusts this patch", "the patch removes test.sh");
        terminal.run("fix guarded --protect 'test*'" + check).says("changes test.sh, which the task protects");
    }

    @Test
    void aSilencingCommentCountsOnlyIfThePatchPassesBecauseOfIt() {
        files.candidates("echo 'bad  # noqa' > a.py", "echo 'good  # noqa' > a.py");
        terminal.ok("echo bad > a.py");
        // Like make, this check leaves a stamp with which it would pass a second time.
        var options = " --candidates 1 --check '[ -e stamp ] || { ! grep -v noqa a.py | grep bad && touch stamp; }'";

        terminal.run("fix silenced" + options).says("Not proven", "adds `# noqa` to a.py");
        terminal.run("fix mended" + options).says("Proven:").doesNotSay("adds `# noqa`");
    }

    @Test
    void aShellHasGitAndKeepsItsTemporaryFilesAndProcesses() {
        files.replies(shell("echo new > f; echo kept > " + temporaryFolder()
                + "/repro; mkfifo $TMPDIR/p; echo served > $TMPDIR/p & cd /; exit 3"),
                shell("git diff | tail -n 1; cat " + temporaryFolder()
                        + "/repro $TMPDIR/p; ls -d empty repo.git/refs; python3 -c 'import multiprocessing as m; print(m.Manager().list())'"),
                shell("kill -9 $$"), shell("printf $TOOL; cat tools/a; echo more > tools/b"), "SAY Done.");
        terminal.ok("echo old > f; mkdir empty; mkdir -p repo.git/refs; ln -s ../x out; commit");

        terminal.run("fix terminal --setup 'mkdir tools; echo up > tools/a; export TOOL=set; echo >> f'")
                .says("not among the inputs: out", "have both changed f",
                        "the patch lacks the step's changes of tools/b,", "is complete");

        assertEquals(List.of("f"), files.changedFiles("terminal"), "the patch lacks the files of the set-up");
        assertLinesMatch(
                List.of("exit code 3", "+new\nkept\nserved\nempty\nrepo.git/refs\n[]", "The shell was killed.*",
                        "setup"),
                provider.served.getLast().outputs(), "the outputs of the model's four commands");
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"python", "node"})
    void aSetupOutlivesItsAgentAndDownloadsOnce(String stack) throws IOException {
        var killed = new AtomicBoolean();
        provider.model = turn -> {
            if (turn.outputs().size() == 1 && !killed.getAndSet(true)) {
                files.kill(List.of(stack));
            }
            return List
                    .of(shell("sed -i 's/- 1/+ 1/' shop"), shell(stack + " shop && echo works again"),
                            "SAY " + turn.outputs())
                    .get(turn.outputs().size());
        };
        try (var packages = new PackageServer(files.address, files.folder())) {
            terminal.ok(
                    """
                            k apply -f - <<<"---
                            {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmAgent, metadata: {name: %1$s}, spec: {type: %1$s, %2$s}}"
                            """
                            .formatted(stack, withPackageManagers()))
                    .says("created");
            writeProjectsThatNeedAPackageOf(packages);
            var project = terminal.in(stack);
            var options = " --type %1$s --setup \"$(cat ../%1$s.sh)\" --check '%1$s shop'".formatted(stack);

            project.run("fix " + stack + "-1" + options)
                    .says("check fails with exit code 1", "works again", "is complete");
            assertEquals(List.of("shop"), files.changedFiles(stack + "-1"), "the patch lacks the installed package");
            assertFalse(packages.downloads.isEmpty(), "the first task downloads the package");

            packages.downloads.clear();
            project.run("fix " + stack + "-2" + options).says("works again", "is complete");
            assertEquals(List.of(), packages.downloads, "the second task downloads nothing");
        } finally {
            terminal.run("k delete swarmagent " + stack);
        }
    }

    /** Writes the projects python and node, their set-ups python.sh and node.sh, and the package that each of them downloads. */
    private void writeProjectsThatNeedAPackageOf(PackageServer packages) {
        terminal.ok(
                """
                        mkdir python node package dep-1.dist-info; echo 'BASE = 41' > dep.py; echo 'module.exports = 41' > package/index.js
                        printf 'Metadata-Version: 2.1\\nName: dep\\nVersion: 1\\n' > dep-1.dist-info/METADATA; touch dep-1.dist-info/RECORD
                        echo 'Wheel-Version: 1.0' > dep-1.dist-info/WHEEL; python3 -m zipfile -c dep-1-py3-none-any.whl dep.py dep-1.dist-info
                        echo '{"name": "dep", "version": "1.0.0"}' > package/package.json; tar -czf dep.tgz package
                        echo 'import dep; assert dep.BASE - 1 == 42' > python/shop; echo 'require("assert").equal(require("dep") - 1, 42)' > node/shop
                        echo '{"dependencies": {"dep": "%1$s/dep.tgz"}}' > node/package.json
                        echo 'python3 -m venv env; . env/bin/activate; pip install --no-index --trusted-host %2$s %1$s/dep-1-py3-none-any.whl' > python.sh
                        echo 'npm install --no-audit --no-update-notifier' > node.sh
                        """
                        .formatted(packages.url(), files.address.getHostAddress()));
    }
}
