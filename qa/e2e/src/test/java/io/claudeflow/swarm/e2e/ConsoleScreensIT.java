package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Every screen of the console draws a running swarm in a browser without an error. ConsoleIT uses each of them in depth. */
@OnSharedSwarm
@EnabledIf("io.claudeflow.swarm.e2e.Browser#installed")
class ConsoleScreensIT {
    @Test
    void aTaskIsSubmittedAndEveryScreenShowsTheSwarm(LocalSwarm swarm, @TempDir Path folder) throws IOException {
        swarm.bash(
                "swarm memory put screens/motto 'many hands'; swarm decision propose 'Does it draw?' --set minBallots=1")
                .ok();
        try (var console = RunningConsole.start(swarm, "default", folder); var browser = new Browser()) {
            var link = console.link();
            browser.open(link.group());
            browser.shows("Drop documents here");
            browser.click("Swarm");
            browser.shows(SharedSwarm.CLUSTER + " is all right");
            browser.open(link.group(1) + "/#/submit");
            browser.shows("Script for bash");
            browser.press(Browser.TAB + "echo $((6 * 7))" + Browser.TAB + "from-a-browser" + Browser.ENTER);
            browser.shows("from-a-browser Completed", "Result 42");

            for (var screen : List.of("tasks from-a-browser Completed", "agents mesh topology",
                    "memory?namespace=screens motto", "hivemind The hive-mind is healthy.* Leader",
                    "scaling autoscal", "usage The swarm has used", "decisions Does it draw")) {
                var placeAndText = screen.split(" ", 2);
                browser.open(link.group(1) + "/#/" + placeAndText[0]);
                browser.shows(placeAndText[1]);
            }
            browser.click("Does it draw?");
            browser.shows("of 1 agent");
            assertEquals(List.of(), browser.errors());
            swarm.bash(
                    "printf 'word,size\\n<b>a</b>,1\\nb,x\\n' | swarm task submit --name in-a-table --rows - --retries 0 --wait -- jq -c '{twice: (2 * (.size | tonumber))}' || true")
                    .ok();
            browser.open(link.group(1) + "/#/tasks/in-a-table");
            browser.shows("1 of 2 rows failed", "word size twice error Confirmation <b>a</b> 1 2 Review Confirm b x");
            browser.type("input[type=search]", "<B>");
            browser.shows("<b>a</b> 1 2 Review Confirm Click a value");
            browser.click("Excel");
            browser.shows("The table is downloaded");
            assertEquals(List.of(), browser.errors());
            browser.click("Overview");
            console.process().destroy();
            browser.shows("The state of " + SharedSwarm.CLUSTER + " is not known");
        }
    }
}
