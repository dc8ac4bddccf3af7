package io.claudeflow.swarm.kit.transfer;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.outbound.Outbound;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/** Temporary keys that the node's agent of EKS Pod Identity gives for the pod's token. EKS sets the variables, and there is no default. */
record PodIdentity(URI agent, Path token) implements TemporaryCredentials.Issuer {
    private static final int MAX_ANSWER_BYTES = 64 << 10;

    /** Null if the pod has no such identity. */
    static @Nullable PodIdentity from(Settings settings, Environment environment) {
        return settings
                .optional("AWS_CONTAINER_CREDENTIALS_FULL_URI", Optional.<URI>empty(),
                        text -> Optional.of(URI.create(text)))
                .map(agent -> new PodIdentity(agent,
                        settings.required("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", Path.of(""), environment::path)))
                .orElse(null);
    }

    /** A proxy could not reach the agent, and must not see the token. */
    @Override
    public TemporaryCredentials.Keys issue() throws IOException {
        try (var in = new HttpTransfer(Outbound.DIRECT)
                .send("GET", agent, Map.of("Authorization", Files.readString(token).strip()), null)
                .getInputStream()) {
            var answer = Json.MAPPER.readTree(in.readNBytes(MAX_ANSWER_BYTES));
            return new TemporaryCredentials.Keys(
                    AwsSessionCredentialsIdentity.create(answer.required("AccessKeyId").asText(),
                            answer.required("SecretAccessKey").asText(), answer.required("Token").asText()),
                    Instant.parse(answer.required("Expiration").asText()));
        } catch (IOException | IllegalArgumentException | DateTimeParseException e) {
            throw new IOException(
                    "EKS Pod Identity gives no keys; check its agent and the association of the pod's ServiceAccount: "
                            + e.getMessage(),
                    e);
        }
    }
}
