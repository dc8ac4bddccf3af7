package io.claudeflow.swarm.agent.workspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class MaskedEditsTest {
    private static final SecretMask MASK = SecretMask.ofValues(
            List.of(new SecretMask.Value("", "dummy-one"), new SecretMask.Value("", "dummy-two")));

    private static FileVersion file(String text) {
        return FileVersion.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String rewrite(String path, String before, String after) throws IOException {
        var changes = new Changes();
        changes.put(path, file(before), file(after));
        MaskedEdits.restore(changes, MASK);
        return new String(Objects.requireNonNull(changes.after().get(path)).bytes(), StandardCharsets.UTF_8);
    }

    @Test
    void linesThatWereCopiedWithTheirMasksGetTheirSecretsBack() throws IOException {
        assertEquals("# größe\r\nKEY=dummy-one\r\nPORT=2\r\n",
                rewrite(".env", "# größe\r\nKEY=dummy-one\r\nPORT=1\r\n", "# größe\r\nKEY=***\r\nPORT=2\r\n"));
        assertEquals("new\ndummy-one\ndummy-two\n", rewrite("a.key", "dummy-one\ndummy-two\n", "new\n***\n***\n"));
    }

    @Test
    void aMaskThatCannotBeRestoredRejectsThePatch() throws IOException {
        assertThrows(ProtectedFileException.class, () -> rewrite("a.py", "key = 'dummy-one'", "other = '***'"));
        assertThrows(ProtectedFileException.class, () -> rewrite("a.key", "dummy-one\ndummy-two\n", "***\n"));
        assertThrows(ProtectedFileException.class, () -> rewrite("compose.yaml", "", "password: ***"));

        var moved = new Changes();
        moved.put(".env", file("KEY=dummy-one"), null);
        moved.put("variables", null, file("KEY=***"));
        assertThrows(ProtectedFileException.class, () -> MaskedEdits.restore(moved, MASK));
    }

    @Test
    void starsThatReplaceNoSecretStay() throws IOException {
        assertEquals("dummy-one\n***bold***", rewrite("README.md", "dummy-one\n", "dummy-one\n***bold***"));
        assertEquals("echo '*** Building ***'", rewrite("build.sh", "", "echo '*** Building ***'"));
    }
}
