package io.claudeflow.swarm.documents.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncompleteMailTest {
    private static final String BEGINNING = """
            From: a@example.com
            Content-Type: multipart/mixed; boundary=b

            --b

            Both invoices are attached.
            """;

    @Test
    void aMailThatEndsBeforeItsLastPartIsToCheck(@TempDir Path folder) throws IOException {
        var files = new OfficeFiles(folder);
        var _ = files.read("a.eml", BEGINNING + "--b--");
        assertEquals(List.of(), files.warnings);

        assertTrue(files.read("a.eml", BEGINNING).contains("Both invoices are attached."));
        assertLinesMatch(List.of("to check: the end of the mail is missing.*"), files.warnings);
    }
}
