package io.claudeflow.swarm.client.kube;

import io.claudeflow.swarm.client.http.Exchange;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.kit.outbound.NoProxy;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The proxy on the way to an API server.
 *
 * @param source the field or the variable that names it
 */
record ClusterProxy(String source, URI url) {
    private static final Map<String, Integer> DEFAULT_PORTS = Map.of("http", 80, "https", 443, "socks5", 1080,
            "socks5h", 1080);
    private static final int SOCKS_VERSION = 5;
    private static final int SOCKS_PASSWORD = 2;
    private static final int SOCKS_IPV4 = 1;
    private static final int SOCKS_NAME = 3;
    private static final int SOCKS_IPV6 = 4;

    /** Like kubectl: {@code proxy-url} always applies, and the variables apply unless the server is in NO_PROXY or on this machine. */
    static Optional<ClusterProxy> choose(String proxyUrl, URI server, Map<String, String> variables) {
        if (!proxyUrl.isEmpty()) {
            return Optional.of(parse("proxy-url", proxyUrl));
        }
        var name = server.getScheme().equals("https") ? "HTTPS_PROXY" : "HTTP_PROXY";
        var url = eitherCase(variables, name);
        if (url.isEmpty()) {
            return Optional.empty();
        }
        // In Go, an entry with a leading dot matches only the subdomains.
        var host = server.getHost().toLowerCase(Locale.ROOT);
        var entries = NoProxy.of("127.0.0.0/8,::1," + eitherCase(variables, "NO_PROXY"))
                .entries()
                .stream()
                .filter(entry -> !List.of("." + host, "*." + host).contains(entry))
                .toList();
        return host.equals("localhost") || new NoProxy(entries).matches(server)
                ? Optional.empty()
                : Optional.of(parse(name, url.contains("://") ? url : "http://" + url));
    }

    private static String eitherCase(Map<String, String> variables, String name) {
        var value = variables.getOrDefault(name, "");
        return value.isEmpty() ? variables.getOrDefault(name.toLowerCase(Locale.ROOT), "") : value;
    }

    /** The message leaves out the value, which may contain a password. */
    private static ClusterProxy parse(String source, String text) {
        URI url;
        try {
            url = new URI(text);
        } catch (URISyntaxException e) {
            url = URI.create("");
        }
        if (url.getHost() == null || url.getScheme() == null || !DEFAULT_PORTS.containsKey(url.getScheme())) {
            throw new SwarmException(ErrorCode.INVALID,
                    source + " has to be SCHEME://[USER:PASSWORD@]HOST:PORT, with the"
                            + " scheme http, https or socks5, and special characters as %XX");
        }
        return new ClusterProxy(source, url);
    }

    int port() {
        return url.getPort() >= 0 ? url.getPort() : Objects.requireNonNull(DEFAULT_PORTS.get(url.getScheme()));
    }

    boolean socks() {
        return url.getScheme().startsWith("socks");
    }

    /** The headers with which an HTTP proxy lets the user in. */
    Map<String, String> headers() {
        var account = url.getUserInfo();
        return account == null
                ? Map.of()
                : Map.of("Proxy-Authorization", "Basic " + Base64.getEncoder()
                        .encodeToString(
                                (account.contains(":") ? account : account + ":").getBytes(StandardCharsets.UTF_8)));
    }

    /** Makes a connection to the proxy lead to that server, whose name the proxy resolves. */
    void tunnel(Socket socket, String host, int port) throws IOException {
        if (socks()) {
            socksTunnel(socket, host, port);
            return;
        }
        var headers = new HashMap<>(headers());
        headers.put("Host", ServerAddress.at(host, port));
        headers.put("Connection", "keep-alive");
        int status = Exchange.run(new Exchange.Request("CONNECT", ServerAddress.at(host, port), headers, null),
                socket.getInputStream(), socket.getOutputStream()).status();
        if (status / 100 != 2) {
            throw new IOException(
                    "the proxy answered " + status + (status == 407 ? "; check its user and password" : ""));
        }
    }

    /** RFC 1928. */
    private void socksTunnel(Socket socket, String host, int port) throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        socksLogin(in, out);
        out.write(new byte[]{SOCKS_VERSION, 1, 0});
        if (host.matches("[\\d.]+|\\[.*]")) {
            var address = InetAddress.ofLiteral(host).getAddress();
            out.write(address.length == 4 ? SOCKS_IPV4 : SOCKS_IPV6);
            out.write(address);
        } else {
            out.write(SOCKS_NAME);
            writeText(out, host);
        }
        out.writeShort(port);
        out.flush();
        int reply = in.readUnsignedShort() & 0xff;
        if (reply != 0) {
            throw new IOException("the proxy could not connect, with the SOCKS code " + reply);
        }
        int addressBytes = switch (in.readUnsignedShort()) {
            case SOCKS_IPV4 -> 4;
            case SOCKS_IPV6 -> 16;
            default -> in.readUnsignedByte();
        };
        in.readFully(new byte[addressBytes + Short.BYTES]);
    }

    /** RFC 1929. */
    private void socksLogin(DataInputStream in, DataOutputStream out) throws IOException {
        var account = url.getUserInfo();
        out.write(account == null ? new byte[]{SOCKS_VERSION, 1, 0} : new byte[]{SOCKS_VERSION, 2, 0, SOCKS_PASSWORD});
        out.flush();
        if (in.read() != SOCKS_VERSION) {
            throw new IOException("the proxy does not speak SOCKS 5");
        }
        int result = in.readUnsignedByte();
        if (result == SOCKS_PASSWORD && account != null) {
            var parts = account.split(":", 2);
            out.write(1);
            writeText(out, parts[0]);
            writeText(out, parts.length == 2 ? parts[1] : "");
            out.flush();
            result = in.readUnsignedShort() & 0xff;
        }
        if (result != 0) {
            throw new IOException("the proxy refused the login; check its user and password");
        }
    }

    private static void writeText(DataOutputStream out, String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        out.write(bytes.length);
        out.write(bytes);
    }

    /** Shows no password. */
    @Override
    public String toString() {
        return "the proxy " + url.getHost() + ":" + port() + " of " + source;
    }
}
