package io.claudeflow.swarm.neural.adapter.download;

import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.mesh.neural.NeuralVariables;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/** Hugging Face or a mirror of it, with the variables that its own clients read. */
public final class ModelHub {
    private static final Pattern PATH = Pattern.compile("([\\w.-]+/[\\w.-]+)(?:@([\\w.-]+))?/(.+)");
    private static final String PUBLIC = "https://huggingface.co";

    private final String endpoint;
    private final String token;

    private ModelHub(String endpoint, String token) {
        this.endpoint = endpoint;
        this.token = token;
    }

    public static ModelHub from(Settings settings) {
        return new ModelHub(settings.optional("HF_ENDPOINT", PUBLIC, url -> {
            if (!NeuralVariables.isHub(url)) {
                throw new IllegalArgumentException("it has to be a URL such as " + PUBLIC);
            }
            return url.replaceFirst("/+$", "");
        }), settings.text("HF_TOKEN", ""));
    }

    /** @param path what follows {@code hf://} */
    URI file(String path) throws IOException {
        var parts = PATH.matcher(path);
        if (!parts.matches()) {
            throw new IOException("a path on the hub has the form hf://owner/name[@revision]/file");
        }
        return URI.create(
                endpoint + "/" + parts.group(1) + "/resolve/" + Objects.requireNonNullElse(parts.group(2), "main") + "/"
                        + SdkHttpUtils.urlEncodeIgnoreSlashes(parts.group(3)));
    }

    Map<String, String> headers() {
        return token.isEmpty() ? Map.of() : Map.of("Authorization", "Bearer " + token);
    }
}
