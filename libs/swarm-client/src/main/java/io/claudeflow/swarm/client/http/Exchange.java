package io.claudeflow.swarm.client.http;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One HTTP request and its response on a connection that nothing else uses meanwhile. Headers are UTF-8. */
public final class Exchange {
    static final String LENGTH = "Content-Length";

    private Exchange() {}

    /**
     * A request.
     *
     * @param path encoded, with a leading slash
     * @param headers without {@code Connection}, the server is asked to close the connection after its response
     * @param repeated further headers, whose names may occur several times
     * @param body null: none
     */
    public record Request(String method, String path, Map<String, String> headers,
            List<Map.Entry<String, String>> repeated, byte @Nullable [] body) {
        public Request(String method, String path, Map<String, String> headers, byte @Nullable [] body) {
            this(method, path, headers, List.of(), body);
        }
    }

    /** A response whose body may still be arriving. Closing the body closes the underlying stream. */
    public record Answer(int status, Map<String, String> headers, InputStream body) {
        public @Nullable String header(String name) {
            return headers.get(name);
        }
    }

    /** Sends the request and reads the response up to its body. */
    public static Answer run(Request request, InputStream from, OutputStream to) throws IOException {
        var out = new BufferedOutputStream(to);
        out.write(head(request));
        if (request.body() != null) {
            out.write(request.body());
        }
        out.flush();
        var in = new BufferedInputStream(from);
        var status = line(in).split(" ", 3);
        if (status.length < 2 || !status[0].startsWith("HTTP/1.")) {
            throw new IOException("what answers there does not speak HTTP");
        }
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        for (var line = line(in); !line.isEmpty(); line = line(in)) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                headers.put(line.substring(0, colon), line.substring(colon + 1).strip());
            }
        }
        return new Answer(Integer.parseInt(status[1]), headers, new Body(in, headers));
    }

    private static byte[] head(Request request) {
        var head = new StringBuilder(request.method()).append(' ')
                .append(request.path())
                .append(" HTTP/1.1\r\n");
        if (!request.headers().containsKey("Connection")) {
            head.append("Connection: close\r\n");
        }
        Stream.concat(request.headers().entrySet().stream(), request.repeated().stream())
                .forEach(header -> head.append(header.getKey())
                        .append(": ")
                        .append(oneLine(header.getValue()))
                        .append("\r\n"));
        var body = request.body();
        if (body != null) {
            head.append(LENGTH).append(": ").append(body.length).append("\r\n");
        }
        return head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Removes line breaks, so that user input cannot add headers. */
    private static String oneLine(String value) {
        return value.replace('\r', ' ').replace('\n', ' ');
    }

    static String line(InputStream in) throws IOException {
        var line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection ended within the answer");
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.UTF_8).strip();
    }
}
