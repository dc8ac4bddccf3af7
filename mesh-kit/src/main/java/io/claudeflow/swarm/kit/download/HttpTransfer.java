package io.claudeflow.swarm.kit.download;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A blocking HTTP request for a large file. Unlike the JDK's HttpClient, it notices a response that stalls. */
public final class HttpTransfer {
    private static final Pattern S3_ERROR = Pattern.compile("<Code>(\\w{1,64})</Code>");
    private static final int ERROR_HEAD = 1_024;
    /** S3 answers 403 for a missing object, unless the caller may list the bucket. */
    private static final Set<Integer> MISSING = Set.of(401, 403, 404);
    private static final int CONNECT_MS = 10_000;
    private static final int SILENCE_MS = 60_000;

    private HttpTransfer() {}

    /** Follows redirects, but none from HTTPS to HTTP. Throws FileNotFoundException if the file is missing or forbidden. */
    public static InputStream get(URI uri) throws IOException {
        return send("GET", uri, Map.of(), null).getInputStream();
    }

    /** The length of the file at that address, or -1 if the server does not tell it. */
    public static long length(URI uri) {
        try {
            return send("HEAD", uri, Map.of(), null).getContentLengthLong();
        } catch (IOException e) {
            return -1;
        }
    }

    /** Returns the connection of a successful response. A signed request follows no redirect. */
    static HttpURLConnection send(String method, URI uri, Map<String, List<String>> signature, byte @Nullable [] body)
            throws IOException {
        if (!(uri.toURL().openConnection() instanceof HttpURLConnection connection)) {
            throw new IOException(uri + " is neither HTTP nor HTTPS");
        }
        connection.setRequestMethod(method);
        connection.setConnectTimeout(CONNECT_MS);
        connection.setReadTimeout(SILENCE_MS);
        connection.setInstanceFollowRedirects(signature.isEmpty() && body == null);
        signature.forEach((name, values) -> connection.setRequestProperty(name, values.getFirst()));
        int status;
        try {
            if (body != null) {
                write(body, connection);
            }
            status = connection.getResponseCode();
        } catch (IOException e) {
            throw new IOException(uri.getHost() + " cannot be reached: " + e, e);
        }
        boolean deleted = method.equals("DELETE") && status == HttpURLConnection.HTTP_NO_CONTENT;
        if (status != HttpURLConnection.HTTP_OK && !deleted) {
            var answer = status + " " + Objects.requireNonNullElse(connection.getResponseMessage(), "");
            var code = s3ErrorCode(connection);
            connection.disconnect();
            var message = uri.getHost() + " answers " + answer.strip() + " for " + uri.getPath() + code;
            throw MISSING.contains(status) ? new FileNotFoundException(message) : new IOException(message);
        }
        return connection;
    }

    private static void write(byte[] body, HttpURLConnection connection) throws IOException {
        connection.setRequestProperty("Content-Type", "application/octet-stream");
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(body.length);
        try (var out = connection.getOutputStream()) {
            out.write(body);
        }
    }

    /** In brackets, or empty. S3 answers 403 for a wrong key, a wrong clock and a missing right alike; only the body tells them apart. */
    private static String s3ErrorCode(HttpURLConnection connection) {
        try (var body = Objects.requireNonNullElseGet(connection.getErrorStream(), InputStream::nullInputStream)) {
            var code = S3_ERROR.matcher(new String(body.readNBytes(ERROR_HEAD), StandardCharsets.UTF_8));
            return code.find() ? " (" + code.group(1) + ")" : "";
        } catch (IOException e) {
            return "";
        }
    }
}
