package io.claudeflow.swarm.operator.mesh.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ForeignCommandTest {
    @Test
    void dollarsSurviveTheKubelet() throws Exception {
        assertEquals("0: $$ $(ITEM) $$$(x) $", run("printf %s '$$ $(ITEM) $$$(x) $'", false));
    }

    @Test
    void theFirstLineNamesTheProgram() throws Exception {
        assertEquals("0: #!/usr/bin/env cat\nhello\n", run("#!/usr/bin/env cat\r\nhello\r\n", false));
        assertEquals("0: b\n", run("#!/bin/bash\nwords=(a b); echo ${words[1]}", false));
        assertEquals("1: ", run("#!/bin/sh -e\nfalse\necho on", false));
    }

    @Test
    void resultsThatItCannotGetAreNotTakenForEmpty() throws Exception {
        assertTrue(run("echo rm -r /data/$SWARM_RESULT_OLD", true).startsWith("2: the script reads SWARM_RESULT"));
        assertEquals("0: done\n", run("# $SWARM_RESULT_A\necho ${SWARM_RESULT_A:-done}$SWARM_RESULT_FILE", true));
    }

    private static String run(String script, boolean subtasks) throws Exception {
        // What the kubelet does in a pod with the variable ITEM.
        var expanded = Pattern.compile("\\$(\\$)|\\$\\(ITEM\\)");
        var words = ForeignCommand.of(script, subtasks).stream().map(word -> expanded.matcher(word).replaceAll("$1"));
        var process = new ProcessBuilder(words.toList()).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() + ": " + output;
    }
}
