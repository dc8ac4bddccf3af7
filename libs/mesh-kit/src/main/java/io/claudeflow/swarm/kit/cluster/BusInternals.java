package io.claudeflow.swarm.kit.cluster;

import io.claudeflow.swarm.kit.tls.Certificates;
import io.netty.channel.group.ChannelGroup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.ServerSSLOptions;

/** Vert.x (5.2) has no API for the server and the client of its event bus. So this class, and no other, gets them by reflection. */
final class BusInternals {
    private BusInternals() {}

    /** Makes the event bus use the pod's present certificate. By itself it accepts only files, and reads them once. */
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
        // The client takes its time limit from these options. The server keeps the one that it was created with.
        client.setSslHandshakeTimeout(MemberConfig.HEARTBEAT_TIMEOUT.toSeconds());
        return Future.all(part(vertx.eventBus(), "server", NetServer.class).updateSSLOptions(server),
                part(vertx.eventBus(), "client", NetClient.class).updateSSLOptions(client)).mapEmpty();
    }

    /** The open connections to other members, as a live view. */
    static ChannelGroup outboundConnections(Vertx vertx) {
        return part(part(vertx.eventBus(), "client", NetClient.class), "channelGroup", ChannelGroup.class);
    }

    private static <T> T part(Object owner, String name, Class<T> type) {
        try {
            var field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return type.cast(field.get(owner));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Vert.x' event bus has no " + name + " any more; see whether it has an API for it now", e);
        }
    }
}
