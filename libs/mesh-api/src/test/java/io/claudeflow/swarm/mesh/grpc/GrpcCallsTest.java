package io.claudeflow.swarm.mesh.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.task.v1.TasksGrpcClient;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.common.WireFormat;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class GrpcCallsTest {
    @Test
    void aCallThatOpensTooLateReleasesItsStream() throws TimeoutException {
        var vertx = Vertx.vertx();
        try {
            var oneStream = new HttpServerOptions().setInitialSettings(new Http2Settings().setMaxConcurrentStreams(1));
            var server = vertx.createHttpServer(oneStream).requestHandler(_ -> {}).listen(0, "127.0.0.1").await();
            var address = SocketAddress.inetSocketAddress(server.actualPort(), "127.0.0.1");
            var client = GrpcCalls.client(vertx, GrpcCalls.MESSAGE, Certificates.NONE);
            var first = client.request(address, TasksGrpcClient.Work).await();
            first.format(WireFormat.PROTOBUF).writeHead().await();
            assertThrows(TimeoutException.class, () -> GrpcCalls.call(client, address, TasksGrpcClient.Work).await());

            first.cancel();

            var next = client.request(address, TasksGrpcClient.Work).await(10, TimeUnit.SECONDS);
            assertEquals(first.connection().localAddress(), next.connection().localAddress());
        } finally {
            vertx.close().await();
        }
    }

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
