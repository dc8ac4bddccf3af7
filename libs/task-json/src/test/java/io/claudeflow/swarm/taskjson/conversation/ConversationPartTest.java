package io.claudeflow.swarm.taskjson.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConversationPartTest {
    @Test
    void theNotesOnALongDocumentThatRelease040HasStoredAreRead() throws IOException {
        var stored = ConversationPart
                .parse(Files.readString(Path.of("src/test/resources/golden/conversation-1-parts-release.json")));

        assertNotNull(stored.earlier());
        assertEquals(List.of("0 to 14973", "14973 to 29942"),
                stored.entries()
                        .stream()
                        .filter(Entry.Part.class::isInstance)
                        .map(Entry.Part.class::cast)
                        .map(part -> part.from() + " to " + part.to())
                        .toList());
    }
}
