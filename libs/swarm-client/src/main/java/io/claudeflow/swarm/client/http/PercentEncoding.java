package io.claudeflow.swarm.client.http;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Keeps users' text from changing a URL. */
public final class PercentEncoding {
    private PercentEncoding() {}

    /** For one segment of a path, where a plus sign is no space, or one value of a query. */
    public static String of(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
