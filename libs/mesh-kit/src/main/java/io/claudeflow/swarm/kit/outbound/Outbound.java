package io.claudeflow.swarm.kit.outbound;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/** Configures HTTP clients from a pod's environment variables. It changes no JVM-wide setting, because the pods of a local swarm share one JVM. */
public final class Outbound {
    public static final String HTTPS_PROXY = "HTTPS_PROXY";
    public static final String HTTP_PROXY = "HTTP_PROXY";
    public static final String NO_PROXY = "NO_PROXY";
    /** A file with certificate authorities that are trusted in addition to the public ones. */
    public static final String TRUSTED_CA = "SWARM_TRUSTED_CA";
    /** The pod itself and the Services of the cluster. */
    public static final List<String> ALWAYS_DIRECT = List.of("localhost", "127.0.0.1", "127.0.0.0/8", "::1", ".svc",
            ".cluster.local");
    /** No proxy, and only the public authorities. */
    public static final Outbound DIRECT = new Outbound(null, null, NoProxy.of(""), null);

    private final @Nullable HttpProxy https;
    private final @Nullable HttpProxy http;
    private final NoProxy direct;
    private final @Nullable Trust trust;

    private Outbound(@Nullable HttpProxy https, @Nullable HttpProxy http, NoProxy direct, @Nullable Trust trust) {
        this.https = https;
        this.http = http;
        this.direct = direct;
        this.trust = trust;
    }

    public static Outbound from(Settings settings, Environment environment) {
        return new Outbound(proxy(settings, HTTPS_PROXY), proxy(settings, HTTP_PROXY),
                NoProxy.of(String.join(",", ALWAYS_DIRECT) + "," + eitherCase(settings, NO_PROXY)),
                settings.optional(TRUSTED_CA, Optional.<Trust>empty(),
                        file -> Optional.of(Trust.of(environment.path(file)))).orElse(null));
    }

    /** Whether the text is the address of a proxy that these clients can use. */
    public static boolean isProxy(String url) {
        try {
            var _ = HttpProxy.of(url);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static String eitherCase(Settings settings, String name) {
        return settings.text(name, settings.text(name.toLowerCase(Locale.ROOT), ""));
    }

    /** Parses a proxy variable. An invalid value is reported without its text, which may contain a password. */
    private static @Nullable HttpProxy proxy(Settings settings, String name) {
        var url = eitherCase(settings, name);
        try {
            return url.isEmpty() ? null : HttpProxy.of(url);
        } catch (IllegalArgumentException e) {
            settings.problem(name + ": " + e.getMessage());
            return null;
        }
    }

    private @Nullable HttpProxy proxy(URI target) {
        var proxy = "https".equals(target.getScheme()) ? https : http;
        return proxy == null || direct.matches(target) ? null : proxy;
    }

    /** The target's host for error messages, with the proxy if there is one. */
    public String describe(URI target) {
        var proxy = proxy(target);
        return target.getHost() + (proxy == null ? "" : " (through the proxy " + proxy + ")");
    }

    /** Returns a configured connection that is not connected yet. */
    public HttpURLConnection open(URI target) throws IOException {
        var proxy = proxy(target);
        var opened = proxy == null
                ? target.toURL().openConnection()
                : target.toURL().openConnection(new Proxy(Proxy.Type.HTTP, proxy.address()));
        if (!(opened instanceof HttpURLConnection connection)) {
            throw new IOException(target + " is neither HTTP nor HTTPS");
        }
        if (proxy != null && !proxy.user().isEmpty()) {
            if (connection instanceof HttpsURLConnection) {
                connection.setAuthenticator(proxy.authenticator());
            } else {
                // The password is sent in advance, because a streamed body cannot be sent again after the proxy has asked for it.
                connection.setRequestProperty("Proxy-Authorization", proxy.authorization());
            }
        }
        if (trust != null && connection instanceof HttpsURLConnection secured) {
            secured.setSSLSocketFactory(trust.sockets());
        }
        return connection;
    }

    /** Options for a client of Vert.x, whose requests are made with {@link #request}. */
    public HttpClientOptions clientOptions() {
        var options = new HttpClientOptions();
        return trust == null ? options : options.setTrustOptions(TrustOptions.wrap(trust.managers()));
    }

    public RequestOptions request(String url) {
        var options = new RequestOptions().setAbsoluteURI(url);
        // Only the origin is parsed, because Vert.x accepts paths that a URI does not.
        var proxy = https == null && http == null
                ? null
                : proxy(URI.create(url.replaceFirst("^(\\w+://[^/?#]*).*", "$1")));
        if (proxy == null) {
            return options;
        }
        var proxyOptions = new ProxyOptions().setHost(proxy.host()).setPort(proxy.port());
        return options.setProxyOptions(
                proxy.user().isEmpty()
                        ? proxyOptions
                        : proxyOptions.setUsername(proxy.user()).setPassword(proxy.password()));
    }

    /** Prepares a client of the JDK for requests to one server. */
    public void configure(HttpClient.Builder client, URI target) {
        var proxy = proxy(target);
        if (proxy != null) {
            client.proxy(ProxySelector.of(proxy.address()));
            if (!proxy.user().isEmpty()) {
                client.authenticator(proxy.authenticator());
            }
        }
        if (trust != null) {
            client.sslContext(trust.context());
        }
    }
}
