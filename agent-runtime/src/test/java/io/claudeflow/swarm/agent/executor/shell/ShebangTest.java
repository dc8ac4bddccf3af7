package io.claudeflow.swarm.agent.executor.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShebangTest {
    @Test
    void bashRunsWhatNamesNoProgramOrAShellThatItStandsFor() {
        Map.of("echo hi", "BASH", "", "BASH", "#!", "BASH", "#!/bin/sh", "BASH", "#!/usr/bin/env bash", "BASH",
                "#! /bin/bash -eu", "BASH -eu", "#!/usr/bin/env -S bash -e -u", "BASH -e -u")
                .forEach((line, command) -> assertEquals(List.of(command.split(" ")), command(line), line));
    }

    @Test
    void anyOtherProgramIsHandedWhatFollowsItAsOneWordAsTheSystemDoes() {
        assertEquals(List.of("/usr/bin/env", "python3"), command("#!/usr/bin/env python3"));
        assertEquals(List.of("/usr/bin/awk", "-f"), command("#!/usr/bin/awk -f"));
        assertEquals(List.of("/usr/bin/env", "-S perl -w"), command("#!/usr/bin/env -S perl -w"));
    }

    private static List<String> command(String line) {
        return Shebang.command(line + "\necho", "BASH");
    }
}
