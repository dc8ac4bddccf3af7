package io.claudeflow.swarm.kit.names;

import io.vertx.core.net.AddressResolver;
import io.vertx.core.net.SocketAddress;
import java.util.List;

/**
 * Makes an HTTP or gRPC client look a name up whenever it opens a connection, and only then. By itself, Vert.x 5.2 keeps the address for five
 * minutes, so it would go on calling a pod that was replaced. Give it to every client that calls a name.
 */
public final class ConnectTimeLookup {
    public static final AddressResolver<?> RESOLVER = AddressResolver
            .mappingResolver(address -> List.of((SocketAddress) address));

    private ConnectTimeLookup() {}
}
