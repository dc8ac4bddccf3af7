package io.claudeflow.swarm.kit.app;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * Calls a function on SIGTERM and SIGINT, until closed. The JDK has no supported API for this: with a shutdown hook the exit code would
 * always be 143. Repeated signals must have no effect, because Ctrl-C in a terminal reaches the whole process group, and the launcher sends
 * SIGTERM too.
 */
final class Signals implements AutoCloseable {
    private final Map<Signal, SignalHandler> before = new LinkedHashMap<>();

    private Signals() {}

    static Signals on(Consumer<String> asked) {
        var signals = new Signals();
        for (var name : new String[]{"TERM", "INT"}) {
            var signal = new Signal(name);
            signals.before.put(signal, Signal.handle(signal, received -> asked.accept("SIG" + received.getName())));
        }
        return signals;
    }

    @Override
    public void close() {
        before.forEach(Signal::handle);
    }
}
