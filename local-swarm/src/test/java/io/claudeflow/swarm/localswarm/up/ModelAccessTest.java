package io.claudeflow.swarm.localswarm.up;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ModelAccessTest {
    private static Map<String, String> passedOn(Map<String, String> shell) {
        return ModelAccess.of(Caller.of(Listener.SILENT, shell, Path.of("/home/me")));
    }

    @Test
    void theServiceGetsTheMirrorTheProxyAndTheFolderButNoOtherVariable() {
        assertEquals(
                Map.of("HF_ENDPOINT", "https://mirror.example", "https_proxy", "proxy.example:3128", "no_proxy",
                        ".example", "SWARM_RECOGNITION_MODELS", "/home/me/models"),
                passedOn(Map.of("HF_ENDPOINT", "https://mirror.example", "HF_TOKEN", "", "HTTPS_PROXY",
                        "proxy.example:3128", "no_proxy", ".example", "SWARM_RECOGNITION_MODELS", "models",
                        "OPENAI_API_KEY", "secret")));
    }

    @Test
    void aMalformedMirrorIsLeftOutWithItsToken() {
        assertEquals(Map.of(), passedOn(Map.of("HF_ENDPOINT", "mirror.example", "HF_TOKEN", "secret")));
        assertEquals(Map.of(), passedOn(Map.of("HF_ENDPOINT", "https://[mirror")));
        assertEquals(Map.of("HF_TOKEN", "secret"), passedOn(Map.of("HF_TOKEN", "secret")));
    }

    @Test
    void aProxyThatWouldKeepTheServiceFromStartingIsLeftOut() {
        assertEquals(Map.of(), passedOn(Map.of("HTTPS_PROXY", "socks5://proxy.example:1080")));
    }
}
