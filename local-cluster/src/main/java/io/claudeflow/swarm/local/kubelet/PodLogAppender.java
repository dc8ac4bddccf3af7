package io.claudeflow.swarm.local.kubelet;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.spi.AppenderAttachableImpl;
import io.claudeflow.swarm.kit.log.LineLayout;
import java.util.ArrayList;
import org.slf4j.LoggerFactory;

/**
 * A Logback appender that writes the log events of applications in this JVM to the logs of their pods, and all others to the appenders
 * that the root logger had.
 *
 * <p>Any thread. The pod is identified by the thread's context class loader, see {@link PodClassLoader}.
 */
public final class PodLogAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private final AppenderAttachableImpl<ILoggingEvent> launcher = new AppenderAttachableImpl<>();
    private final LineLayout layout = new LineLayout();

    private PodLogAppender() {}

    /**
     * Installs itself at the root logger, whose existing appenders then receive only the launcher's events. Lines of pods have the same
     * format as in a separate process. Does nothing when it is called again, or when SLF4J is not bound to Logback.
     */
    public static synchronized void install() {
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            return;
        }
        var root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        var present = new ArrayList<Appender<ILoggingEvent>>();
        root.iteratorForAppenders().forEachRemaining(present::add);
        if (present.stream().anyMatch(PodLogAppender.class::isInstance)) {
            return;
        }
        var pods = new PodLogAppender();
        pods.setContext(context);
        pods.setName("pods");
        pods.layout.setContext(context);
        pods.layout.start();
        present.forEach(pods.launcher::addAppender);
        pods.start();
        // Added before the others are removed, so that no line is lost; one may appear twice.
        root.addAppender(pods);
        present.forEach(root::detachAppender);
    }

    @Override
    protected void append(ILoggingEvent event) {
        var log = PodClassLoader.currentLog();
        if (log == null) {
            launcher.appendLoopOnAppenders(event);
            return;
        }
        log.write("stdout", layout.doLayout(event).stripTrailing());
    }

    @Override
    public void stop() {
        super.stop();
        launcher.detachAndStopAllAppenders();
    }
}
