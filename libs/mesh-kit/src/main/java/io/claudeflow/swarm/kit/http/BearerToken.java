package io.claudeflow.swarm.kit.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.MultiMap;
import org.jspecify.annotations.Nullable;

/** The token of a request, from the header {@code Authorization: Bearer TOKEN}. */
public final class BearerToken {
    private static final String SCHEME = "Bearer ";

    private BearerToken() {}

    /** Null: the header is missing or has another scheme. The token is not verified, and may be empty. */
    public static @Nullable String of(MultiMap headers) {
        var header = headers.get("Authorization");
        return header != null && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
                ? header.substring(SCHEME.length()).strip()
                : null;
    }

    /** The token in the headers of a request or the metadata of a gRPC call. Throws Unauthenticated if there is none. */
    public static String require(MultiMap headers) {
        var token = of(headers);
        if (token == null) {
            throw new SwarmException(ErrorCode.UNAUTHENTICATED,
                    "Authorization: is missing; it has to be 'Bearer TOKEN', with what 'swarm token' prints");
        }
        return token;
    }
}
