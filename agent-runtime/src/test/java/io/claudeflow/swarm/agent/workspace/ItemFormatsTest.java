package io.claudeflow.swarm.agent.workspace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ItemFormatsTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden");

    @Test
    void theFirstFormOfTheItemsUploadIsRead() throws IOException {
        var upload = ZipFiles.read(GOLDEN.resolve("items-1.zip"));
        var each = ItemSettings.of("").each();
        assertEquals("{\"zip\":\"01067\"}", StepItem.read("1", each, upload).text());
        var withFile = StepItem.read("2", each, upload);
        assertEquals("invoices/a.txt", withFile.text());
        assertEquals("content", Objects.requireNonNull(withFile.file()).text("", 100));
        assertEquals("3", StepItem.read("3", each, upload).text());
    }

    /** Release 0.3.0 wrote both files for a task with {@code --rows} and {@code --reuse}. */
    @Test
    void theRowsAndTheKeptResultOfRelease030AreRead() throws IOException {
        var upload = ZipFiles.read(GOLDEN.resolve("items-1-rows.zip"));
        assertEquals("{\"City\":\"Köln\",\"Zip code\":\"50667\"}",
                StepItem.read("2", ItemSettings.of("").each(), upload).text());
        assertEquals("{\"City\":\"City\",\"Zip code\":\"Zip code\"}",
                Objects.requireNonNull(upload.get(ItemSettings.COLUMNS)).text("", 100));
        assertEquals(new ItemSettings.Kept("50667", List.of(), null),
                Json.read(Files.readString(GOLDEN.resolve("kept-result-1-plain.json")), ItemSettings.Kept.class));
    }

    @Test
    void aKeptResultWithDoubtsIsRead() throws IOException {
        assertEquals(List.of("lines may lack a row: line 2 (\"2\")"),
                Json.read(Files.readString(GOLDEN.resolve("kept-result-1-doubts.json")), ItemSettings.Kept.class)
                        .doubts());
    }

    @Test
    void theFirstFormOfAKeptResultIsRead() throws IOException {
        assertEquals(new ItemSettings.Kept("42", List.of("cut"), null),
                Json.read(Files.readString(GOLDEN.resolve("kept-result-1.json")), ItemSettings.Kept.class));
    }
}
