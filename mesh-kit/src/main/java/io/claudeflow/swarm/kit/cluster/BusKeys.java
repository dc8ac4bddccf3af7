package io.claudeflow.swarm.kit.cluster;

import io.claudeflow.swarm.kit.tls.Certificates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.ServerSSLOptions;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Makes the event bus use the pod's present certificate. Vert.x (5.0.7) accepts only files for the event bus, reads them once, and has no
 * API for updating its server and client. So this class, and no other, gets them by reflection.
 */
final class BusKeys {
    private BusKeys() {}

    static Future<Void> follow(Vertx vertx, Certificates certificates) {
        if (!certificates.present()) {
            return Future.succeededFuture();
        }
        var identity = certificates.identity();
        var server = new ServerSSLOptions().setKeyCertOptions(identity)
                .setTrustOptions(certificates.trust())
                .setClientAuth(ClientAuth.REQUIRED);
        var client = new ClientSSLOptions().setKeyCertOptions(identity)
                .setTrustOptions(certificates.trust())
                .setHostnameVerificationAlgorithm("");
        // These options replace those of the event bus as a whole, also its time limit.
        for (var options : List.of(server, client)) {
            options.setSslHandshakeTimeout(MemberConfig.PATIENCE.toSeconds());
            options.setSslHandshakeTimeoutUnit(TimeUnit.SECONDS);
        }
        return Future.all(part(vertx.eventBus(), "server", NetServer.class).updateSSLOptions(server),
                part(vertx.eventBus(), "client", NetClient.class).updateSSLOptions(client)).mapEmpty();
    }

    private static <T> T part(EventBus bus, String name, Class<T> type) {
        try {
            var field = bus.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return type.cast(field.get(bus));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Vert.x' event bus has no " + name + " any more: see whether it reads"
                    + " certificates again by itself", e);
        }
    }
}
