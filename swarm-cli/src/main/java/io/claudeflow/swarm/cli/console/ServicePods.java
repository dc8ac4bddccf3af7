package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.client.service.Endpoints;
import io.claudeflow.swarm.client.service.Route;
import io.claudeflow.swarm.client.service.Tokens;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.kit.replica.RecentLookup;
import io.claudeflow.swarm.kit.replica.ReplicaClient;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Keeps a route to each ready pod of one service, and a token for it. Used on the proxy's event loop. */
final class ServicePods implements ReplicaClient.Pods {
    private static final Duration TOKEN_LIFE = Duration.ofHours(1);
    /** During an outage, each renewal leaves port forwardings that stay open for some minutes. */
    private static final Duration MIN_RENEWAL_INTERVAL = Duration.ofSeconds(10);
    /** The key of the route to a configured URL, or to whichever pod there is while none is ready. */
    private static final String ANY_POD = "";

    private final SwarmConnection swarm;
    private final String service;
    private final RecentLookup<Found> lookup;
    /** By the UID and the address of the pod. Only the lookup changes it. */
    private final Map<String, Route> routes = new ConcurrentHashMap<>();
    private volatile Instant renewedAt = Instant.MIN;
    private String token = "";

    private record Found(List<SocketAddress> addresses, String url, @Nullable ClientSSLOptions trust, String token,
            String person) {}

    ServicePods(Vertx vertx, SwarmConnection swarm, String service) {
        this.swarm = swarm;
        this.service = service;
        lookup = new RecentLookup<>(vertx, this::find);
    }

    /** The options for a request to any of the pods. */
    Future<RequestOptions> request(String uri) {
        return lookup.get()
                .map(found -> withPerson(found.person()).setAbsoluteURI(found.url())
                        .setURI(URI.create(found.url()).getRawPath() + uri)
                        .setSslOptions(found.trust())
                        .putHeader("Authorization", "Bearer " + found.token()));
    }

    /** Only the hive-mind records names, and the memory refuses a header that it does not know. */
    private RequestOptions withPerson(String name) {
        var options = new RequestOptions();
        return service.equals("hivemind") ? options.putHeader(PersonName.HEADER, PercentEncoding.of(name)) : options;
    }

    @Override
    public Future<List<SocketAddress>> addresses() {
        return lookup.get().map(Found::addresses);
    }

    /** Followers would only pass their requests on to the leader. */
    @Override
    public boolean ordered() {
        return service.equals("hivemind");
    }

    @Override
    public void unreachable() {
        if (Instant.now().isAfter(renewedAt.plus(MIN_RENEWAL_INTERVAL))) {
            renew();
        }
    }

    /** The next request gets a new token and new routes, with the authorities and the credentials of that time. */
    void renew() {
        renewedAt = Instant.MIN;
        lookup.forget();
    }

    /** Why a port forwarding has failed, as {@link Route#trouble} words it. */
    String trouble() {
        return routes.values().stream().map(Route::trouble).filter(reason -> !reason.isEmpty()).findAny().orElse("");
    }

    private synchronized Found find() {
        var cluster = swarm.cluster();
        var endpoints = new Endpoints(swarm.api());
        if (Instant.now().isAfter(renewedAt.plus(TOKEN_LIFE.dividedBy(2)))) {
            token = new Tokens(swarm.api(), cluster).mint(null, TOKEN_LIFE);
            renewedAt = Instant.now();
            retain(Set.of());
        }
        var names = new LinkedHashMap<String, String>();
        endpoints.readyPods(cluster, service)
                .forEach(pod -> names.put(pod.uid() + pod.text("status.podIP"), pod.name()));
        if (names.isEmpty()) {
            names.put(ANY_POD, "");
        }
        var present = names.entrySet()
                .stream()
                .map(pod -> routes.computeIfAbsent(pod.getKey(),
                        _ -> endpoints.route(cluster, service, pod.getValue())))
                .toList();
        retain(names.keySet());
        var first = present.getFirst();
        var trust = first.authorities().isEmpty()
                ? null
                : new ClientSSLOptions().setHostnameVerificationAlgorithm("HTTPS")
                        .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(first.authorities())));
        return new Found(present.stream().map(ServicePods::address).distinct().toList(), first.url(), trust, token,
                swarm.api().person());
    }

    private static SocketAddress address(Route route) {
        var url = new RequestOptions().setAbsoluteURI(route.url());
        return ServerAddress.socket(url.getHost(), url.getPort());
    }

    /** The other routes stay open for the requests that still use them. */
    private void retain(Set<String> keys) {
        routes.forEach((key, route) -> {
            if (!keys.contains(key)) {
                routes.remove(key);
                CompletableFuture.delayedExecutor(SwarmConnection.REQUEST_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                        .execute(route::close);
            }
        });
    }
}
