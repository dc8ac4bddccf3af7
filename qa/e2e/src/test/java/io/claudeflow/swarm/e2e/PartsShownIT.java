package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** What the commands and the console show of a divided fix, and how it is continued. */
@Tag("thorough")
@OnSharedSwarm
@EnabledIf("io.claudeflow.swarm.e2e.Browser#installed")
class PartsShownIT {
    private static final String NAMESPACE = "part-screens";
    private static final String PLAN = """
            {"parts": [{"files": ["a.txt", "b.txt"], "instruction": "Write <b>new</b>."}, \
            {"files": ["c.txt", "d.txt"], "instruction": ""}, {"files": ["e.txt", "f.txt"], "instruction": ""}]}""";

    @Test
    void eachPartHasItsFilesItsStateAndItsTokens(LocalSwarm local, @TempDir Path folder) throws IOException {
        for (var name : "abcdef".split("")) {
            Files.writeString(folder.resolve(name + ".txt"), "old\nold\n");
        }
        try (var provider = new ScriptedProvider(); var swarm = new LlmSwarm(local, NAMESPACE)) {
            swarm.apply(
                    "topology: mesh\nreplicas: 1\nhiveMind: {replicas: 1}\nmemory: {replication: 1}\nneural: {enabled: false}\nagentTemplate: {llm: "
                            + provider.llm() + "}")
                    .ready();
            provider.model = PartsShownIT::reply;

            local.bash("cd " + folder + " && swarm task submit --wait --name wide -n " + NAMESPACE
                    + " --prompt 'Renew the files.' --tool shell --in-turn --check '! grep -n old *.txt' --input .")
                    .ok();

            assertTheCommandsKnowTheParts(swarm);
            assertAFollowUpKeepsTheMergedFiles(swarm);
            var output = Files.createDirectories(Path.of("target/console-parts").toAbsolutePath());
            try (var console = RunningConsole.start(local, NAMESPACE, output); var browser = new Browser()) {
                browser.open(console.link().group());
                browser.shows("Drop documents here");
                browser.open(console.link().group(1) + "/#/tasks/wide");
                look(browser, output);
            }
        }
    }

    /** The second part does the work of the third, which changes nothing. */
    private static String reply(ScriptedProvider.Turn turn) {
        var prompt = turn.prompt();
        if (prompt.contains("Divide the work")) {
            return "SAY " + PLAN;
        } else if (!turn.outputs().isEmpty() || prompt.contains("e.txt\nf.txt")) {
            return "SAY It is done.";
        } else if (prompt.startsWith("Add a note.")) {
            return ScriptedProvider.shell("echo note > notes.md");
        }
        return ScriptedProvider
                .shell("sed -i s/old/new/ " + (prompt.contains("a.txt\nb.txt") ? "[ab]" : "[c-f]") + ".txt");
    }

    private static void assertTheCommandsKnowTheParts(LlmSwarm swarm) {
        new Text("the decision", swarm.command("decision explain wide")).says(
                "part/0: Completed, 220 tokens; 4 findings in a.txt, b.txt",
                "part/2 is left out, because it has changed no file.", "So candidate/0 (the merged parts) is chosen");
        new Text("the patch of a part", swarm.command("task diff wide --step part/1")).says("c.txt")
                .doesNotSay("a.txt");
        new Text("the conversation of a part", swarm.command("task chat wide --step part/1")).says("[c-f].txt")
                .doesNotSay("[ab].txt");
        new Text("the log of a part", swarm.command("task logs wide --step part/0")).says("[ab].txt")
                .doesNotSay("[c-f].txt");
    }

    private static void assertAFollowUpKeepsTheMergedFiles(LlmSwarm swarm) {
        swarm.command("task continue wide --wait 'Add a note.'");

        new Text("the patch of the follow-up", swarm.command("task diff wide-2")).says("a.txt", "f.txt", "notes.md");
    }

    private static void look(Browser browser, Path pictures) throws IOException {
        browser.shows("candidate/0 \\(the merged parts\\) has won", "4 findings in c.txt, d.txt", "220 tokens",
                "It is left out, because it has changed no file.", "12 findings in 6 files");
        for (int width : List.of(390, 1400)) {
            browser.width(width);
            Files.write(pictures.resolve("console-parts-" + width + ".png"), browser.screenshot());
            assertTrue(browser.value("document.documentElement.scrollWidth <= innerWidth").asBoolean());
        }
        browser.click("part/0");
        browser.shows("The coordinator says: Write <b>new</b>.", "\\+new", "It is done.");
        assertEquals(List.of(), browser.errors());
    }
}
