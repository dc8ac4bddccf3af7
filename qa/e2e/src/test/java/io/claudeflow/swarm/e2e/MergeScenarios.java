package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Subtasks and items that run side by side, and change the same file. */
abstract class MergeScenarios {
    private final FilesSwarm files;
    private final Terminal terminal;

    MergeScenarios(FilesSwarm files) {
        this.files = files;
        terminal = files.terminal;
    }

    private void submit(String name, String subtasks) {
        terminal.ok(
                """
                        seq 7 > f
                        swarm apply --input . -f - <<'EOF'
                        {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmTask, metadata: {name: %s}, spec: {subtasks: [%s]}}
                        EOF
                        """
                        .formatted(name, subtasks));
    }

    @Test
    void theChangesOfADiamondAreMergedByLines() {
        submit("diamond",
                """
                        {name: top, task: sed -i s/1/top/ f},
                        {name: left, dependsOn: [top], task: sed -i s/top/left/ f},
                        {name: right, dependsOn: [top], items: ['3', '5'], task: sed -i s/$ITEM/item$ITEM/ f},
                        {name: join, dependsOn: [left, right], task: 'sed -i s/7/join/ f; echo $(cat f) $(grep -c ^+ $SWARM_PATCH)'}""");

        terminal.run("ended diamond").says("Completed", "left 2 item3 4 item5 6 join 4");
        assertEquals(List.of("left", "item3", "item5", "join"), files.addedLines("diamond"));
    }

    @Tag("thorough")
    @Test
    void aConflictFailsTheNextStepAndKeepsBothVersions() {
        submit("conflict", """
                {name: one, task: sed -i s/3/one/ f},
                {name: other, dependsOn: [], items: [x], task: sed -i s/3/other/ f},
                {name: join, dependsOn: [one, other], task: cat f}""");

        terminal.run("ended conflict").says("Failed", "conflict in f").says("--step one").says("--step other/0");
        assertEquals(List.of("one"), files.addedLines("conflict --step one"));
        assertEquals(List.of("other"), files.addedLines("conflict --step other/0"));
    }
}
