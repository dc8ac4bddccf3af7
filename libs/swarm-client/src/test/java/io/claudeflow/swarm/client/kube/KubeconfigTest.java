package io.claudeflow.swarm.client.kube;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeconfigTest {
    @TempDir
    private Path folder = Path.of("");

    private Kubeconfig read(String variable) {
        var shell = Caller.of(Listener.SILENT, Map.of("KUBECONFIG", variable), folder);
        return Kubeconfig.read(KubeTarget.choose(shell, null, null, null).kubeconfigs());
    }

    private void file(String name, String text) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("sub")).resolve(name), text);
    }

    @Test
    void filesAreReadAsKubectlReadsThem() throws IOException {
        file("choice", "current-context: b");
        file("one", """
                clusters: [{name: a, cluster: {server: "https://a"}}]
                contexts: [{name: a, context: {cluster: a, user: a}}]
                current-context: a
                """);
        file("two", """
                clusters:
                - {name: a, cluster: {server: "https://other"}}
                - {name: b, cluster: {server: "https://b/", certificate-authority: ca.crt}}
                users: [{name: b, user: {token: t}}]
                contexts: [{name: b, context: {cluster: b, user: b, namespace: n}}]
                """);
        var both = read("missing::sub/choice:sub/one:sub/two:sub/two");
        assertAll(() -> assertEquals("https://b/", both.server()), () -> assertEquals("n", both.namespace()),
                () -> assertEquals(folder.resolve("sub/ca.crt").toString(),
                        Kubeconfig.text(both.cluster(), "certificate-authority")),
                () -> assertTrue(both.socket().isEmpty()));
        var first = read("sub/one:sub/two:sub/choice");
        assertAll(() -> assertEquals("https://a/", first.server()), () -> assertEquals("default", first.namespace()));
    }

    @Test
    void whatIsMissingIsNamed() throws IOException {
        file("empty", "");
        var unchosen = assertThrows(SwarmException.class, () -> read("sub/empty")).getMessage();
        assertTrue(unchosen.contains("sub/empty is not a kubeconfig that can be used: it has no current-context"),
                unchosen);
        file("dangling", "current-context: x");
        var dangling = assertThrows(SwarmException.class, () -> read("sub/dangling")).getMessage();
        assertTrue(dangling.contains("its context 'x' is not there"), dangling);
        var none = assertThrows(SwarmException.class, () -> read("missing:gone")).getMessage();
        assertTrue(none.startsWith("KUBECONFIG names " + folder.resolve("missing") + ", which cannot be read"), none);
    }
}
