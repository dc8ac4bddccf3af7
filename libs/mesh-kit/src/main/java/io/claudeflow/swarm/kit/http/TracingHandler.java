package io.claudeflow.swarm.kit.http;

import io.claudeflow.swarm.kit.trace.Span;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Records a span for each request that is part of a trace; there are too many others. A status from 500 marks the span as failed. */
public final class TracingHandler implements Handler<RoutingContext> {
    private static final String SPAN = "swarm.span";

    private final Tracer tracer;
    private final Function<RoutingContext, String> name;

    /** @param name returns the name of a request's span, one of few */
    public TracingHandler(Tracer tracer, Function<RoutingContext, String> name) {
        this.tracer = tracer;
        this.name = name;
    }

    @Override
    public void handle(RoutingContext routing) {
        var parent = routing.request().getHeader(TraceContext.HEADER);
        if (parent != null) {
            var span = tracer.start(name.apply(routing), TraceContext.parse(parent),
                    Map.of("url.path", String.valueOf(routing.request().path())));
            routing.put(SPAN, span).addEndHandler(_ -> {
                int status = Routes.status(routing);
                if (status < 500) {
                    span.end();
                } else {
                    span.fail("status " + status);
                }
            });
        }
        routing.next();
    }

    /** The span of a request; null if it is not traced. */
    public static @Nullable Span span(RoutingContext routing) {
        return routing.get(SPAN);
    }
}
