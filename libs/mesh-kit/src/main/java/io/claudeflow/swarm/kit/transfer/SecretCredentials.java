package io.claudeflow.swarm.kit.transfer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/**
 * Keys in a mounted Secret. It is read for each request, so renewed keys need no restart.
 *
 * @param field of the SwarmCluster that describes the storage, for error messages
 */
record SecretCredentials(String field, Path secret) implements S3Credentials {
    private static final String SESSION_TOKEN = "sessionToken";

    @Override
    public AwsCredentialsIdentity current() throws IOException {
        return Files.exists(secret.resolve(SESSION_TOKEN))
                ? AwsSessionCredentialsIdentity.create(read("accessKey"), read("secretKey"), read(SESSION_TOKEN))
                : AwsCredentialsIdentity.create(read("accessKey"), read("secretKey"));
    }

    private String read(String key) throws IOException {
        if (!Files.exists(secret.resolve(key))) {
            throw new IOException("the Secret of " + field + ".secretRef is missing, or has no key " + key);
        }
        return Files.readString(secret.resolve(key)).strip();
    }
}
