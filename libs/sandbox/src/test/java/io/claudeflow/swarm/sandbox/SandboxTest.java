package io.claudeflow.swarm.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxTest {
    @Test
    void aNodeWithoutLandlockIsNamedAsTheCause() {
        assertTrue(assertThrows(IOException.class, () -> PodSandbox.requireVersion(-1)).toString()
                .contains("cannot use Landlock"));
        assertTrue(assertThrows(IOException.class, () -> PodSandbox.requireVersion(1)).toString().contains("too old"));
    }

    @Test
    void whatAWebhookHasMountedIsHidden() {
        assertEquals(List.of(Path.of("/vault/my secrets"), Path.of("/usr/keys")),
                PodSandbox.hiddenMounts(List.of("overlay / overlay ro", "tmpfs /vault/my\\040secrets tmpfs rw",
                        "tmpfs /usr/keys tmpfs ro", "/dev/sda /etc/hosts ext4 rw",
                        "/dev/sda /usr/bin/nvidia-smi ext4 ro")));
    }

    @Test
    void theMachinesNameLeadsToTheLoopback() {
        assertEquals(List.of("127.0.0.1 shop.test", "127.0.0.1 localhost", "127.0.0.1 laptop"),
                OwnLoopback.hosts(List.of("127.0.0.1 shop.test", "172.17.0.2 laptop"), "laptop"));
    }

    @Test
    void inAContainerTheAdviceNamesItsOptions(@TempDir Path root) throws IOException {
        assertFalse(Sandbox.advice(root).contains("container"));
        Files.createFile(root.resolve(".dockerenv"));
        assertTrue(Sandbox.advice(root).contains("seccomp=unconfined"));
    }
}
