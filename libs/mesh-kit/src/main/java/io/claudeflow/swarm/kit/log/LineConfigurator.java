package io.claudeflow.swarm.kit.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;

/**
 * The default configuration of Logback: INFO to standard output, libraries at WARN. It is in code, because reading XML slows down the
 * start. A file in {@code logback.configurationFile} replaces it. If the system property {@value #APPENDER} is {@code none}, only the
 * levels are set, and the application adds its own appender.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_TOP_PRIORITY)
public final class LineConfigurator extends ContextAwareBase implements Configurator {
    /** {@code none}: the application adds its own appenders. */
    public static final String APPENDER = "swarm.log.appender";

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (System.getProperty("logback.configurationFile") != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        var root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        for (var library : new String[]{"com.hazelcast", "io.netty", "org.apache.ratis", "io.fabric8"}) {
            context.getLogger(library).setLevel(Level.WARN);
        }
        // It warns at every start that it is disabled.
        context.getLogger("com.hazelcast.spi.impl.operationexecutor.slowoperationdetector").setLevel(Level.ERROR);
        // It logs long warnings for every connection attempt; the users of clients log once that they are not connected.
        context.getLogger("com.hazelcast.client").setLevel(Level.ERROR);
        // It warns about members that have not started yet.
        context.getLogger("com.hazelcast.internal.cluster.impl.TcpIpJoiner").setLevel(Level.ERROR);
        // It warns that each of our own kinds has the version v1alpha1.
        context.getLogger("io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils").setLevel(Level.ERROR);
        // It warns that it finds neither CUDA nor JNA, and logs a line for each model that it loads.
        context.getLogger("ai.djl").setLevel(Level.ERROR);
        // Vert.x registers a gauge again for each user of it, and Micrometer warns about that, although they share its value.
        context.getLogger("io.micrometer.core.instrument.MeterRegistry").setLevel(Level.ERROR);
        if (!"none".equals(System.getProperty(APPENDER))) {
            root.addAppender(standardOutput(context));
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Returns a started encoder for this project's form of log lines. */
    public static LayoutWrappingEncoder<ILoggingEvent> encoder(LoggerContext context) {
        var layout = new LineLayout();
        layout.setContext(context);
        layout.start();
        var encoder = new LayoutWrappingEncoder<ILoggingEvent>();
        encoder.setContext(context);
        encoder.setLayout(layout);
        encoder.start();
        return encoder;
    }

    private static ConsoleAppender<ILoggingEvent> standardOutput(LoggerContext context) {
        var appender = new ConsoleAppender<ILoggingEvent>();
        appender.setContext(context);
        appender.setName("stdout");
        appender.setEncoder(encoder(context));
        appender.start();
        return appender;
    }
}
