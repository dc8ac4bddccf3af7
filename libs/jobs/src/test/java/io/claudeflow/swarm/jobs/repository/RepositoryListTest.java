package io.claudeflow.swarm.jobs.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RepositoryListTest {
    private final RepositoryList list = new RepositoryList();

    private String refusal(String file) {
        return String.valueOf(assertThrows(SwarmException.class,
                () -> new RepositoryList().addFile("list", file.getBytes(StandardCharsets.UTF_8))).getMessage());
    }

    @Test
    void aFileFromWindowsWithCommentsAndDuplicatesIsRead() {
        list.addFile("list",
                ("\uFEFFhttps://github.com/acme/shop\r\n\r\n# ours\r\n  https://github.com/acme/cart/  # old\n"
                        + "https://GitHub.com:443/Acme/shop.git").getBytes(StandardCharsets.UTF_8));

        assertEquals(List.of("https://github.com/acme/shop", "https://github.com/acme/cart"),
                list.urls().stream().map(RepositoryUrl::text).toList());
        assertEquals(List.of("https://github.com/Acme/shop.git"), list.duplicates());
        assertEquals(List.of("https://github.com"), list.origins());
    }

    @Test
    void sshAddressesGetTheirHttpsForm() {
        assertTrue(refusal("git@github.com:acme/shop.git").endsWith("write https://github.com/acme/shop.git"));
        assertTrue(refusal("ssh://git@git.example:2222/a/b").endsWith("write https://git.example/a/b"));
    }

    @Test
    void aRefusalNamesTheLineAndRepeatsNoPassword() {
        for (var url : List.of("https://me:hunter2@git.example/a/b", "https://git.example/a/b?token=hunter2")) {
            var message = refusal("# first\n" + url);
            assertTrue(message.startsWith("list, line 2: "), message);
            assertFalse(message.contains("hunter2"), message);
        }
    }

    @Test
    void anEmptyListAndALongOneAreRefused() {
        assertTrue(refusal("# nothing\n").contains("names no repository"));
        assertTrue(refusal(IntStream.rangeClosed(0, 1_000)
                .mapToObj(number -> "https://git.example/a/" + number)
                .collect(Collectors.joining("\n"))).startsWith("list, line 1001: a task takes at most 1000"));
    }
}
