package io.claudeflow.swarm.autoscaler.adapter;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/**
 * The mounted Secret with the credentials for Prometheus. It is read for each query, so a changed Secret needs no restart.
 *
 * @param tokenKey the file with a bearer token
 */
public record PrometheusCredentials(Path folder, String tokenKey) {
    /** The value of the header Authorization. Blocks. The message of an exception tells the user what is wrong. */
    String authorization() throws IOException {
        if (Files.isRegularFile(folder.resolve(tokenKey))) {
            var token = read(tokenKey);
            if (!token.matches("[!-~]+")) {
                throw new IOException(
                        "the key " + tokenKey + " of spec.autoscaling.secretRef has to be one word in ASCII");
            }
            return "Bearer " + token;
        }
        if (Files.isRegularFile(folder.resolve("username")) && Files.isRegularFile(folder.resolve("password"))) {
            return "Basic " + Base64.getEncoder()
                    .encodeToString((read("username") + ":" + read("password")).getBytes(StandardCharsets.UTF_8));
        }
        throw new IOException("the Secret of spec.autoscaling.secretRef is missing, or has neither the key " + tokenKey
                + " nor username and password");
    }

    private String read(String key) throws IOException {
        return Files.readString(folder.resolve(key)).strip();
    }
}
