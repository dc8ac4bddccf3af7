package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;

/** The files of the page and of its two libraries, from the class path. Blocks. */
final class PageFiles {
    private static final String FOLDER = "/io/claudeflow/swarm/cli/console/";
    private static final Pattern NAME = Pattern.compile("[a-z-]+\\.(html|js|css|svg)");
    private static final Map<String, String> TYPES = Map.of("html", "text/html", "js", "text/javascript", "css",
            "text/css", "svg", "image/svg+xml");

    private PageFiles() {}

    /** Throws NotFound. */
    static HttpReply own(String name) {
        return reply(name, FOLDER + "page/" + name);
    }

    /** Throws NotFound. */
    static HttpReply library(String name) {
        var paths = new Properties();
        try {
            paths.load(new ByteArrayInputStream(read(FOLDER + "libraries.properties")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return reply(name, paths.getProperty(name, FOLDER + "page/" + name));
    }

    private static HttpReply reply(String name, String resource) {
        var match = NAME.matcher(name);
        if (!match.matches()) {
            throw new SwarmException(ErrorCode.NOT_FOUND, "there is no such file");
        }
        return HttpReply.of(200, TYPES.get(match.group(1)) + "; charset=utf-8", Buffer.buffer(read(resource)));
    }

    private static byte[] read(String resource) {
        try (var in = PageFiles.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new SwarmException(ErrorCode.NOT_FOUND, "there is no such file");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
