package io.claudeflow.swarm.neural.adapter.download;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.neural.port.ModelSource;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/** Opens the path of a model by its scheme. */
public final class ModelDownloader implements ModelSource {
    private static final Pattern HUB = Pattern.compile("([\\w.-]+/[\\w.-]+)(?:@([\\w.-]+))?/(.+)");
    private static final Pattern S3_ERROR = Pattern.compile("<Code>(\\w{1,64})</Code>");
    private static final int ERROR_HEAD = 1_024;
    private static final Set<String> BUNDLED = Set.of("pattern-v1", "task-predictor-v2", "resource-opt-v1");
    private static final String BUNDLED_BUCKET = "models/";
    private static final int LARGEST_JSON = 64 << 10;
    /** S3 answers 403 for a missing object, unless the caller may list the bucket. */
    private static final Set<Integer> MISSING = Set.of(401, 403, 404);
    private static final int CONNECT_MS = 10_000;
    private static final int SILENCE_MS = 60_000;

    private final Path buckets;
    private final @Nullable S3Storage storage;

    /** @param buckets the folder that stands in for S3 if there is no {@code storage} */
    public ModelDownloader(Path buckets, @Nullable S3Storage storage) {
        this.buckets = buckets;
        this.storage = storage;
    }

    @Override
    public InputStream open(String path) throws IOException {
        if (path.startsWith("/")) {
            return file(Path.of(path), "");
        }
        var parts = path.split("://", 2);
        return switch (parts.length == 2 ? parts[0] : "") {
            case "s3" -> s3(parts[1]);
            case "https" -> get(URI.create(path), Map.of());
            case "hf" -> get(hub(parts[1]), Map.of());
            case "bundled" -> bundled(parts[1]);
            default -> throw new IOException("a path has to begin with s3://, https://, hf:// or /");
        };
    }

    @Override
    public Map<String, Object> json(String path) throws IOException {
        try (var content = open(path)) {
            return Json.MAPPER.readerForMapOf(Object.class)
                    .withValueToUpdate(new HashMap<String, Object>())
                    .readValue(content.readNBytes(LARGEST_JSON));
        } catch (JsonProcessingException e) {
            throw new IOException(DeclaredModel.of("", "", path).shownPath() + " is no JSON object of up to "
                    + (LARGEST_JSON >> 10) + " KiB; use the file of the model's export", e);
        }
    }

    static URI hub(String path) throws IOException {
        var parts = HUB.matcher(path);
        if (!parts.matches()) {
            throw new IOException("a path on the hub has the form hf://owner/name[@revision]/file");
        }
        return URI.create("https://huggingface.co/" + parts.group(1) + "/resolve/"
                + Objects.requireNonNullElse(parts.group(2), "main") + "/"
                + SdkHttpUtils.urlEncodeIgnoreSlashes(parts.group(3)));
    }

    private InputStream s3(String object) throws IOException {
        if (!object.matches("[^/]+/.+") || List.of(object.split("/")).contains("..")) {
            throw new IOException("a path in S3 has the form s3://bucket/key, without '..'");
        }
        if (storage != null) {
            var uri = storage.uri(object);
            return get(uri, storage.headers(uri));
        }
        var file = Files.createDirectories(buckets).toRealPath().resolve(object);
        return !Files.exists(file) && object.startsWith(BUNDLED_BUCKET)
                && BUNDLED.contains(object.substring(BUNDLED_BUCKET.length()))
                        ? bundled(object.substring(BUNDLED_BUCKET.length()))
                        : file(file, "; put it there, or name an S3 service in spec.neural.storage");
    }

    private static InputStream bundled(String name) throws IOException {
        if (!BUNDLED.contains(name)) {
            throw new IOException("bundled are " + new TreeSet<>(BUNDLED));
        }
        return Objects.requireNonNull(ModelDownloader.class.getResourceAsStream(name + ".onnx"));
    }

    private static InputStream file(Path file, String advice) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new FileNotFoundException("there is no readable file " + file + advice);
        }
        return Files.newInputStream(file);
    }

    /** Unlike the JDK's HttpClient, this connection notices a body that stalls. It never follows a redirect from HTTPS to HTTP. */
    private static InputStream get(URI uri, Map<String, List<String>> signature) throws IOException {
        if (!(uri.toURL().openConnection() instanceof HttpURLConnection connection)) {
            throw new IOException(uri + " is neither HTTP nor HTTPS");
        }
        connection.setConnectTimeout(CONNECT_MS);
        connection.setReadTimeout(SILENCE_MS);
        connection.setInstanceFollowRedirects(signature.isEmpty());
        signature.forEach((name, values) -> connection.setRequestProperty(name, values.getFirst()));
        int status;
        try {
            status = connection.getResponseCode();
        } catch (IOException e) {
            throw new IOException(uri.getHost() + " cannot be reached: " + e, e);
        }
        if (status != HttpURLConnection.HTTP_OK) {
            var answer = status + " " + Objects.requireNonNullElse(connection.getResponseMessage(), "");
            var code = s3ErrorCode(connection);
            connection.disconnect();
            var message = uri.getHost() + " answers " + answer.strip() + " for " + uri.getPath() + code;
            throw MISSING.contains(status) ? new FileNotFoundException(message) : new IOException(message);
        }
        return connection.getInputStream();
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
