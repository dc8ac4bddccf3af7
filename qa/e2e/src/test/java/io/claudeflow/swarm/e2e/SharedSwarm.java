package io.claudeflow.swarm.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Starts the swarm of {@link OnSharedSwarm} for the first test that asks for it, and stops it after the last test of all. */
final class SharedSwarm implements ParameterResolver {
    /** The name of the SwarmCluster. */
    static final String CLUSTER = "notes";

    private record Running(LocalSwarm swarm, Path folder) implements AutoCloseable {
        @Override
        public void close() {
            swarm.close();
            new Command(List.of("rm", "-rf", folder.toString()), Map.of(), LocalSwarm.REPOSITORY)
                    .run(Duration.ofMinutes(1), "")
                    .ok();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == LocalSwarm.class;
    }

    @Override
    public LocalSwarm resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getStore(StoreScope.EXECUTION_REQUEST, Namespace.create(SharedSwarm.class))
                .computeIfAbsent(Running.class, _ -> start(), Running.class)
                .swarm();
    }

    private static Running start() {
        try {
            var folder = LocalSwarm.sharedFolder("swarm");
            return new Running(new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data"))
                    .up("examples/memory-cluster.yaml"), folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
