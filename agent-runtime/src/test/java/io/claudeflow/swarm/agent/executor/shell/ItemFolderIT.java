package io.claudeflow.swarm.agent.executor.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
class ItemFolderIT {
    private static final String ISOLATED = "{\"each\": {\"pattern\": \"in/**\", \"isolate\": true}}";

    @TempDir
    Path folder;
    private Vertx vertx;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 100})
    void anItemSeesNothingOfTheItemsBeforeItAndStoresOnlyItsOwnChanges(int count) throws IOException {
        var inputs = new HashMap<String, String>();
        for (int number = 0; number < count; number++) {
            inputs.put("in/" + number, "text " + number);
        }
        var runner = new ItemRunner(vertx, folder, inputs, "");
        var script = """
                echo $(cat in/0 in/1; find "$HOME" "$TMPDIR/" -mindepth 1; ls -A . ..; tail -n 1 "$0")
                echo more >> "$ITEM"; echo > "new-${ITEM#in/}"; touch ~/a "$TMPDIR/b" ../c; echo 'exit 0' >> "$0"
                [ "$ITEM" != in/1 ] || exit 3
                """;

        for (int number = 0; number < 3; number++) {
            var outcome = runner.run(number, "in/" + number, script);
            assertEquals("text 0text 1.: in ..: home task.sh tmp work [ \"$ITEM\" != in/1 ] || exit 3",
                    outcome.value());
            assertEquals(number == 1 ? 3 : 0, outcome.exitCode());
        }
        assertEquals(Set.of("in/2", "new-2"), storedChanges(runner, 2));
    }

    @Test
    void theNextItemGetsTheSameFilesAtOtherPathsEvenAfterAFailure() throws IOException {
        var runner = new ItemRunner(vertx, folder, Map.of("a", ""), "");
        var script = "ls -i a; date -r a +%s.%N; echo \"$TMPDIR\"; pwd; echo $SWARM_STEP_RUN; exit 1";

        var first = runner.run(0, "x", script).value().lines().toList();
        var second = runner.run(1, "y", script).value().lines().toList();

        assertEquals(first.subList(0, 2), second.subList(0, 2));
        assertFalse(Files.exists(Path.of(first.get(2))) || Files.exists(Path.of(first.get(3))));
        assertNotEquals(first.getLast(), second.getLast());
    }

    @Test
    void anIsolatedItemHasTheSharedFilesAndItsOwnOne() throws IOException {
        var runner = new ItemRunner(vertx, folder, Map.of("s", "", "t", "", "in/a/1", "", "in/a/2", "", "in/3", ""),
                ISOLATED);
        var script = "echo $(find * | sort); rm \"$ITEM\"";

        // The items s and t are also among the files that all items share.
        assertEquals(List.of("in in/a in/a/1 s t", "in in/a in/a/2 s t", "in in/3 s t", "s t", "s t", "in in/3 s t"),
                List.of("in/a/1", "in/a/2", "in/3", "s", "t", "in/3")
                        .stream()
                        .map(item -> runner.run(item.length(), item, script).value())
                        .toList());
        assertEquals(Set.of("in/a/2"), storedChanges(runner, "in/a/2".length()));
    }

    @Test
    void eachRowIsOnStandardInput() throws IOException {
        var runner = new ItemRunner(vertx, folder, Map.of(), "{\"each\": {\"stdin\": true}}");

        assertEquals("a long row", runner.run(0, "a long row", "cat").value());
        assertEquals("row", runner.run(1, "row", "cat").value());
    }

    private Set<String> storedChanges(ItemRunner runner, int number) throws IOException {
        var part = runner.memory.keySet().stream().filter(path -> path.endsWith("changes.sub.each." + number + "/1/0"));
        var zip = Files.write(folder.resolve("changes.zip"), runner.memory.get(part.findAny().orElseThrow()));
        return Changes.of(ZipFiles.read(zip)).paths();
    }
}
