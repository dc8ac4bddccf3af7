package io.claudeflow.swarm.local.api.http;

import io.netty.channel.WriteBufferWaterMark;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;

/**
 * Works around HTTP/2 streams over TLS that stall forever. When a stream is opened while its connection's write buffer is above the
 * high-water mark, it starts as not writable. The TLS handler reports changes of writability slightly later, and if the buffer is empty by
 * then, the stream is never notified: its headers are sent, its body never. With Netty 4.2.9 and Vert.x 5.0.7 this happens about once in a
 * hundred requests next to a list of 80 KB. So the mark is raised to a level that only a client that has stopped reading reaches; the
 * amount of data in flight is limited by HTTP/2 flow control, which notifies its streams reliably. HTTP/1 connections keep the default
 * mark.
 */
public final class Http2StallWorkaround implements Handler<HttpConnection> {
    private static final int HIGH = 64 << 20;
    private static final int LOW = HIGH / 2;

    @Override
    public void handle(HttpConnection connection) {
        boolean http2 = connection.getWindowSize() != -1;
        if (http2 && connection instanceof ConnectionBase base) {
            base.channel().config().setWriteBufferWaterMark(new WriteBufferWaterMark(LOW, HIGH));
        }
    }
}
