package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.call;
import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What docs/reference/inputs-and-changes.md says, with commands that are typed in a folder of the user. */
abstract class UserFilesScenarios {
    private static final String EDITS = "rm old.txt; mv moved.txt 'größer name.txt'; ln -s sum.sh link; chmod +x sum.sh; printf '\\0\\377' >> logo.bin; printf 'b\\r\\n' >> dos.txt";

    private final FilesSwarm files;
    private final ScriptedProvider provider;
    private final Terminal terminal;

    UserFilesScenarios(FilesSwarm files) {
        this.files = files;
        provider = files.provider;
        terminal = files.terminal;
    }

    @Tag("thorough")
    @Test
    void thirtyDocumentsBecomeOneTable() {
        provider.model = turn -> turn.prompt()
                .replaceFirst("(?s).*\n(\\S+) owes (\\d+).*", "SAY {\"payer\": \"$1\", \"amount\": $2}");
        terminal.ok("""
                mkdir invoices; for n in $(seq 29); do echo "Jürgen owes $n" > "invoices/März $n.txt"; done
                echo '=SUM(1,2) owes 5' > invoices/a.txt; printf 'PK\\3\\4\\0' > invoices/scan.txt
                """);

        terminal.run(ShellBlock.of("docs/reference/items.md").getFirst().text().replace("examples/", ""))
                .says("31 files");

        var table = terminal.stdout("cat invoices.csv");
        table.says("item,phase,payer,amount,error\n", "invoices/März 7.txt,Completed,Jürgen,7,\n",
                "invoices/a.txt,Completed,\"'=SUM(1,2)\",5,\n", "invoices/scan.txt,Failed", "--tool shell");
        assertEquals(1 + 31, table.lines().size(), "the table has a header, and one row for each file");
        assertEquals(30, provider.served.size(), "each readable file costs one call");
        terminal.run("swarm usage").says("scripted (" + files.address.getHostAddress(), "invoices", "0.0033");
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
                files.kill(List.of(files.leader(), turn.outputs().getFirst().strip()));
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
        var project = terminal.in("project");
        project.ok(
                """
                        echo 'echo 0' > sum.sh; echo false > test.sh; echo old > old.txt; seq 9 > moved.txt; printf 'a\\r\\n' > dos.txt; head -c 9000 /dev/urandom > logo.bin
                        echo 'Keep it short.' > AGENTS.md; commit
                        echo '[ "$(bash sum.sh)" = 3 ] && [ ! -e .env ] && [ "$(git rev-list --count HEAD)" = 1 ]' > test.sh; echo SECRET=1 > .env
                        cp -a . ../expected
                        """);
        var expected = terminal.in("expected");
        expected.ok(EDITS + "; echo 'echo $((1 + 2))' > sum.sh");

        project.run("fix fix --candidates 3 --check 'bash test.sh'").says("left out: .env, .git/", "Fixed.");
        project.run("swarm decision explain fix")
                .says("bytes, check passed", "is chosen, because no different patch has passed");
        project.ok("swarm task diff fix | git apply");
        assertEquals(tree(expected), tree(project), "the patch makes exactly the edits of the right candidate");

        project.ok("""
                swarm task continue fix --wait 'Add a test for the empty list too.'
                swarm task diff fix | git apply --reverse
                swarm task diff fix-2 | git apply
                """).says("Added.");
        assertEquals("echo $((1 + 2))\n", project.file("empty.sh"), "the follow-up sees the winner's files");
        assertEquals("3", project.value("./sum.sh"), "the follow-up's patch includes the first one");
        assertTrue(provider.served.getFirst().request().toString().contains("Keep it short."),
                "the model gets AGENTS.md");
        assertEquals(3, candidates.get(), "no candidate begins again");
    }

    /** Git's hash of all files in the terminal's folder. */
    private static String tree(Terminal folder) {
        return folder.value("git add -A; git write-tree");
    }

    @Tag("thorough")
    @Test
    void aConversationKeepsItsFilesAcrossApprovalsAndHasArtifacts() {
        files.replies(shell("seq 9000 > first; mkdir node_modules empty"),
                shell("rmdir empty && cat out/given first | wc -l | tee out/made"), "SAY LAST");
        terminal.ok("""
                create careful 'executor: llm, task: Go., tools: [shell], approve: [shell], artifacts: [out],
                  subtasks: [{name: a, executor: shell, task: "mkdir out; echo x > out/given"}]'
                """);
        terminal.ok("approve careful; approve careful");

        // The second command counts the line of the subtask and the 9000 lines of the first command.
        terminal.run("ended careful").says("Completed", "without ignored files such as node_modules/", "9001");
        terminal.run("swarm task download careful").says("careful/out/made");
        terminal.run("swarm task diff careful").says("diff --git a/first");
    }

    @Test
    void theToolsForFilesStayInTheirFolder() throws IOException {
        var outside = Files.writeString(files.folder().resolve("private"), "marker");
        files.replies(call("read_file", Map.of("path", "link")), call("read_file", Map.of("path", "up/private")),
                call("write_file", Map.of("path", "link", "text", "x")),
                call("write_file", Map.of("path", ".git/config", "text", "x")),
                call("read_file", Map.of("path", outside.toString())), call("search_files", Map.of("text", "R")),
                call("edit_file", Map.of("path", "./dos.txt", "old", "red\nblue", "new", "red\ngreen")), "SAY done");
        terminal.ok("git init -q");
        var below = terminal.in("below");
        below.ok("ln -s %s link; ln -s %s up; printf 'red\\r\\nblue\\r\\n' > dos.txt".formatted(outside,
                files.folder()));

        below.run("swarm task submit --wait --name edit --input . --prompt Edit.").says("3 files");
        below.ok("swarm task diff edit | git apply");

        assertEquals("red\r\ngreen\r\n", below.file("dos.txt"), "an edit keeps the file's line endings");
        assertEquals("marker", Files.readString(outside), "the file behind the link is unchanged");
        assertLinesMatch(List.of("link is a symbolic link.*", "up is a symbolic link.*", ".*symbolic link",
                ".*relative path.*", ".*relative path.*", "dos.txt:1: red\n", "Replaced at line 1."),
                provider.served.getLast().outputs(), "the answers of the tools");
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
        terminal.ok("touch f");
        var submit = "swarm task submit --wait --input f --tool shell --prompt Go. --name ";

        terminal.ok(submit + "judged --candidates 3");
        terminal.run("swarm decision explain judged").says("It is thorough.");
        assertEquals(List.of("1", "2", "3"), files.addedLines("judged"), "the judges prefer the longest patch");

        terminal.ok(submit + "tied --candidates 2").says("has these files already");
        assertEquals(List.of("1"), files.addedLines("tied"), "the smaller patch wins a tie");

        terminal.run(submit + "none --check 'echo wrong >&2; false'")
                .says("0 of 1 candidates passed the check", "wrong");
        terminal.run("swarm decision explain none").says("check failed");
        terminal.run("swarm task diff none").says("has not completed");
    }

    @Tag("thorough")
    @Test
    void aSecondTaskOnALargeProjectUploadsOnlyWhatHasChanged() {
        terminal.ok("""
                mkdir empty; head -c 9000000 /dev/urandom > video; cksum < video > sum
                for n in $(seq 20); do echo old > $n.txt; done; commit""");
        for (var name : List.of("large-1", "large-2")) {
            terminal.ok("echo " + name + " > 1.txt; swarm task submit --wait --input . --name " + name
                    + " -- bash -c 'cksum < video | cmp - sum && test -d empty && cp 1.txt 2.txt'");
            assertEquals(List.of(name), files.addedLines(name));
            terminal.ok("k get swarmtask " + name + " -o yaml | grep -o 'upload: .*' > .git/" + name);
        }
        terminal.ok("test $(wc -l < .git/large-2) -gt 2 && test $(grep -cvxFf .git/large-1 .git/large-2) = 1");
    }

    @Tag("thorough")
    @Test
    void aRefIsResolvedOnceItsTokenStaysHiddenAndALastStepPushes() throws IOException {
        files.replies(call("write_file", Map.of("path", "README.md", "text", "the shop\n")), "SAY Corrected.");
        var shop = terminal.in("shop.git");
        shop.ok("""
                echo 'teh shop' > README.md; echo '*.png filter=lfs' > .gitattributes; commit
                k create secret generic git --from-literal=token=%s; k create secret generic wrong --from-literal=token=other
                k create configmap rules --from-literal=style=brief
                """
                .formatted(GitServer.TOKEN));
        try (var git = new GitServer(files.address, files.folder())) {
            shop.run("task ref \"executor: llm, task: Go., inputs: [%s]\"".formatted(input(git, "mian", "git")))
                    .says("Failed", "mian; check git.ref");
            shop.run("task refused \"executor: llm, task: Go., inputs: [%s]\"".formatted(input(git, "main", "wrong")))
                    .says("Failed", "git.secretRef");

            shop.ok(Files.readString(LocalSwarm.REPOSITORY.resolve("qa/e2e/src/test/resources/push-branch.sh"))
                    .replace("https://example.com", git.url()));
            shop.run("ended spelling").says("Completed", "Git LFS are not fetched");
            assertEquals("the shop", shop.value("git show swarm/spelling:README.md"), "the last step pushes the patch");

            // The script prints its environment backwards, so that the masking of secrets cannot hide the token.
            var firstInputs = "teh shop\nbrief";
            shop.run(
                    """
                            task pinned "execution: job, task: 'cat README.md rules/style; env | rev', inputs: [%s, {configMap: {name: rules}, path: rules}]"
                            """
                            .formatted(input(git, "main", "git")))
                    .says(firstInputs);
            shop.ok("echo moved > README.md; commit; k patch configmap rules -p '{\"data\": {\"style\": \"long\"}}'");
            shop.run("swarm task retry pinned --all --wait").says("runs again", firstInputs);
        }
        terminal.hasNeverPrinted(new StringBuilder(GitServer.TOKEN).reverse().toString());
        assertEquals(2, provider.served.size(), "only the task whose input can be read calls the model");
    }

    private static String input(GitServer git, String ref, String secret) {
        return "{git: {url: '%s/shop.git', ref: %s, secretRef: {name: %s}}}".formatted(git.url(), ref, secret);
    }

    @Test
    void oneCommandConnectsAModel() {
        files.replies(shell("date"));
        var connect = terminal.with("namespace=connect");
        var use = "swarm llm use scripted --endpoint " + provider.endpoint() + " --key-env MY_KEY --wait-timeout 3m";
        terminal.ok("kubectl create namespace connect");
        try {
            applyCluster(connect, "");
            connect.run("swarm task submit --wait --prompt Go.").says("connect one with swarm llm use");
            connect.run(use).says("set MY_KEY");
            connect.run("MY_KEY=" + ScriptedProvider.KEY + " " + use).says("has called the tool");

            var kept = applyCluster(connect, "");
            assertTrue(kept.at("/secretRef/name").asText().startsWith("c-key-for-"),
                    () -> "a manifest without a model keeps the connection: " + kept);
            var endpoint = provider.endpoint() + "/";
            var replaced = applyCluster(connect, "agentTemplate: {llm: {endpoint: '" + endpoint + "'}}");
            assertEquals("{\"endpoint\":\"" + endpoint + "\"}", replaced.toString(),
                    "another endpoint gets neither the key nor the model");
        } finally {
            terminal.run("kubectl delete namespace connect --wait=false");
        }
    }

    /** Applies a small SwarmCluster with these further fields, and returns the setting llm that it has afterwards. */
    private static JsonNode applyCluster(Terminal terminal, String fields) {
        terminal.ok("""
                swarm apply -f - <<<"{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: c},
                  spec: {topology: mesh, replicas: 1, hiveMind: {replicas: 1}, neural: {enabled: false}, %s}}"
                """.formatted(fields));
        return terminal.stdout("k get swarmcluster c -o json").json().at("/spec/agentTemplate/llm");
    }
}
