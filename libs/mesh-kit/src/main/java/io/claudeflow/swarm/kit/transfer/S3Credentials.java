package io.claudeflow.swarm.kit.transfer;

import java.io.IOException;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** The keys with which a request to S3 is signed. */
sealed interface S3Credentials permits SecretCredentials, TemporaryCredentials {
    /** Called for each request, and may block. */
    AwsCredentialsIdentity current() throws IOException;
}
