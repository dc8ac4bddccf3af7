package io.claudeflow.swarm.kit.names;

import java.security.Security;

/** How long this JVM caches DNS lookups. */
public final class DnsCaching {
    private DnsCaching() {}

    /**
     * Caches addresses for one second, and failed lookups not at all. Pods come and go, and by the JDK's default a name that was looked up
     * a moment too early would stay unknown for ten seconds. The settings apply to the whole JVM, which reads them at its first lookup:
     * call this before.
     */
    public static void anew() {
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        // gRPC's resolver reads the system property of the same name. Its default would keep a pod's old address for 30 s.
        System.setProperty("networkaddress.cache.ttl", "1");
    }
}
