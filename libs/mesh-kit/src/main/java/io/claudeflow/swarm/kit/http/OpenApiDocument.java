package io.claudeflow.swarm.kit.http;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;

/** Serves the OpenAPI 3.1 description of an API. */
public final class OpenApiDocument implements Handler<RoutingContext> {
    public static final String PATH = "/v1/openapi.yaml";

    private static final String FILE = "openapi.yaml";

    private final HttpReply document;

    /** Reads the description from the package of that class. */
    public OpenApiDocument(Class<?> server) {
        this(server, FILE);
    }

    /** The same for another YAML file, such as an AsyncAPI description. */
    public OpenApiDocument(Class<?> server, String file) {
        try (var in = Objects.requireNonNull(server.getResourceAsStream(file), file)) {
            document = HttpReply.of(200, "application/yaml", Buffer.buffer(in.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void handle(RoutingContext routing) {
        document.send(routing.request());
    }
}
