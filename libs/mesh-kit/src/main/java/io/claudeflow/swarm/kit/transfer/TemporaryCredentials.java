package io.claudeflow.swarm.kit.transfer;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/** Keys that expire, and that are fetched again shortly before they do. */
final class TemporaryCredentials implements S3Credentials {
    /** Keys are renewed this long before they expire, so that the upload of a part ends in time. */
    private static final Duration MARGIN = Duration.ofMinutes(5);

    private final Issuer issuer;
    private @Nullable Keys keys;

    record Keys(AwsSessionCredentialsIdentity identity, Instant expiry) {}

    interface Issuer {
        /** Blocks. Never throws FileNotFoundException, which callers take for a missing object. */
        Keys issue() throws IOException;
    }

    TemporaryCredentials(Issuer issuer) {
        this.issuer = issuer;
    }

    @Override
    public synchronized AwsCredentialsIdentity current() throws IOException {
        if (keys == null || Instant.now().isAfter(keys.expiry().minus(MARGIN))) {
            keys = issuer.issue();
        }
        return keys.identity();
    }
}
