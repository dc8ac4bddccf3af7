package io.claudeflow.swarm.kit.transfer;

import io.claudeflow.swarm.kit.outbound.Outbound;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** A blocking HTTP request for a large file. Unlike the JDK's HttpClient, it notices a response that stalls. */
public final class HttpTransfer {
    private static final Pattern S3_ERROR = Pattern.compile("<Code>(\\w{1,64})</Code>");
    private static final int ERROR_HEAD = 1_024;
    /** S3 answers 403 for a missing object, unless the caller may list the bucket. */
    private static final Set<Integer> MISSING = Set.of(401, 403, 404);
    private static final int CONNECT_MS = 10_000;
    private static final int SILENCE_MS = 60_000;

    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final int MAX_REDIRECTS = 20;

    private final Outbound outbound;

    public HttpTransfer(Outbound outbound) {
        this.outbound = outbound;
    }

    /**
     * Follows redirects, but none from HTTPS to HTTP. Throws FileNotFoundException if the file is missing or forbidden.
     *
     * @param headers sent only to the server of {@code uri}, because they may be credentials
     */
    public InputStream get(URI uri, Map<String, String> headers) throws IOException {
        return follow("GET", uri, headers).getInputStream();
    }

    /** The length of the file at that address, or -1 if the server does not tell it. */
    public long length(URI uri, Map<String, String> headers) {
        try {
            return follow("HEAD", uri, headers).getContentLengthLong();
        } catch (IOException e) {
            return -1;
        }
    }

    private HttpURLConnection follow(String method, URI first, Map<String, String> headers) throws IOException {
        var uri = first;
        for (int redirects = 0;; redirects++) {
            boolean sameServer = uri.getScheme().equals(first.getScheme())
                    && Objects.equals(uri.getAuthority(), first.getAuthority());
            var connection = request(method, uri, sameServer ? headers : Map.of(), null);
            var next = redirects < MAX_REDIRECTS ? redirect(connection, uri) : null;
            if (next == null) {
                return successful(connection, uri);
            }
            connection.disconnect();
            uri = next;
        }
    }

    private static @Nullable URI redirect(HttpURLConnection connection, URI from) throws IOException {
        var location = connection.getHeaderField("Location");
        if (location == null || !REDIRECTS.contains(connection.getResponseCode())) {
            return null;
        }
        try {
            var to = from.resolve(new URI(location.replace(" ", "%20")));
            return "https".equals(to.getScheme()) || from.getScheme().equals(to.getScheme()) ? to : null;
        } catch (URISyntaxException e) {
            throw new IOException(from.getHost() + " redirects to an invalid address", e);
        }
    }

    /** Returns the connection of a successful response. It follows no redirect. */
    HttpURLConnection send(String method, URI uri, Map<String, String> headers, byte @Nullable [] body)
            throws IOException {
        return successful(request(method, uri, headers, body), uri);
    }

    private HttpURLConnection request(String method, URI uri, Map<String, String> headers, byte @Nullable [] body)
            throws IOException {
        var connection = outbound.open(uri);
        connection.setRequestMethod(method);
        connection.setConnectTimeout(CONNECT_MS);
        connection.setReadTimeout(SILENCE_MS);
        connection.setInstanceFollowRedirects(false);
        if (body != null) {
            connection.setRequestProperty("Content-Type", "application/octet-stream");
        }
        headers.forEach(connection::setRequestProperty);
        try {
            if (body != null) {
                write(body, connection);
            }
            var _ = connection.getResponseCode();
            return connection;
        } catch (IOException e) {
            var advice = e instanceof SSLHandshakeException
                    ? "; a private CA has to be named in spec.network.trustedCa"
                    : "";
            throw new IOException(outbound.describe(uri) + " cannot be reached: " + e + advice, e);
        }
    }

    private static HttpURLConnection successful(HttpURLConnection connection, URI uri) throws IOException {
        int status = connection.getResponseCode();
        boolean deleted = connection.getRequestMethod().equals("DELETE") && status == HttpURLConnection.HTTP_NO_CONTENT;
        if (status != HttpURLConnection.HTTP_OK && !deleted) {
            var answer = status + " " + Objects.requireNonNullElse(connection.getResponseMessage(), "");
            var code = s3ErrorCode(connection);
            connection.disconnect();
            var message = uri.getHost() + " answers " + answer.strip() + " for " + uri.getPath() + code;
            if (status == HttpURLConnection.HTTP_NOT_FOUND && !code.contains("NoSuchBucket")) {
                throw new MissingFileException(message);
            }
            throw MISSING.contains(status) ? new FileNotFoundException(message) : new IOException(message);
        }
        return connection;
    }

    private static void write(byte[] body, HttpURLConnection connection) throws IOException {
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
