package io.claudeflow.swarm.kit.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.logging.LogManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Sets up logging, once per JVM: the requested levels, and java.util.logging redirected to SLF4J. */
public final class Logging {
    /** Levels, comma-separated: {@code info,io.claudeflow.swarm.hivemind=debug}; a level without a logger is that of the root logger. */
    public static final String LEVELS = "SWARM_LOG";

    private static final List<String> NAMES = List.of("trace", "debug", "info", "warn", "error", "off");

    private Logging() {}

    /** Reads {@value #LEVELS}. Throws IllegalArgumentException with what is allowed. */
    public static Map<String, String> parse(String text) {
        var levels = new LinkedHashMap<String, String>();
        for (var part : text.split(",", -1)) {
            int equals = part.indexOf('=');
            var logger = equals < 0 ? Logger.ROOT_LOGGER_NAME : part.substring(0, equals).strip();
            var level = part.substring(equals + 1).strip().toLowerCase(Locale.ROOT);
            if (logger.isEmpty() || !NAMES.contains(level)) {
                throw new IllegalArgumentException("each part is a level or logger=level, a level one of "
                        + String.join(", ", NAMES) + ", for example info,io.vertx=debug");
            }
            levels.put(logger, level);
        }
        return levels;
    }

    /** Sets the levels by logger, and redirects java.util.logging to SLF4J. Call once per JVM, before the first log line. */
    public static void start(Map<String, String> levels) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            levels.forEach((logger, level) -> context.getLogger(logger).setLevel(Level.toLevel(level)));
        }
        if (!SLF4JBridgeHandler.isInstalled()) {
            LogManager.getLogManager().reset();
            SLF4JBridgeHandler.install();
        }
    }
}
