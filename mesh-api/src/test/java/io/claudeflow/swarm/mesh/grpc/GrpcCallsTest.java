package io.claudeflow.swarm.mesh.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.tls.Certificates;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class GrpcCallsTest {
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs a second loopback address")
    void aNameLeadsToThePodThatHasReplacedAnother(@TempDir Path folder) throws IOException {
        var hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.2 pod.test\n");
        var vertx = Vertx.vertx(new VertxOptions().setAddressResolverOptions(
                new AddressResolverOptions().setHostsPath(hosts.toString()).setHostsRefreshPeriod(1)));
        try {
            var server = vertx.createHttpServer().requestHandler(_ -> {}).listen(0, "127.0.0.1").await();
            var address = SocketAddress.inetSocketAddress(server.actualPort(), "pod.test");
            var client = GrpcCalls.client(vertx, GrpcCalls.MESSAGE, Certificates.NONE);
            assertThrows(ConnectException.class, () -> client.request(address).await());
            Files.writeString(hosts, "127.0.0.1 pod.test\n");
            assertEquals("127.0.0.1", client.request(address).await().connection().remoteAddress().hostAddress());
        } finally {
            vertx.close().await();
        }
    }
}
