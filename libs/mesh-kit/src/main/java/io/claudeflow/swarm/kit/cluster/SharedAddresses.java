package io.claudeflow.swarm.kit.cluster;

import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** Chooses the consumers that get the requests for an address which several replicas serve. Any thread. */
final class SharedAddresses {
    private final Map<String, Address> addresses = new ConcurrentHashMap<>();
    private volatile Set<String> silent = Set.of();

    private record Address(List<RegistrationInfo> all, List<RegistrationInfo> chosen, long losses) {}

    /** Returns whether the address is new. */
    boolean add(String address) {
        return addresses.putIfAbsent(address, new Address(List.of(), List.of(), 0)) == null;
    }

    long losses(String address) {
        var known = addresses.get(address);
        return known == null ? 0 : known.losses();
    }

    /** Any other address keeps all its consumers, so that a slow subscriber misses nothing. */
    List<RegistrationInfo> choose(String address, List<RegistrationInfo> all) {
        var updated = addresses.computeIfPresent(address, (_, before) -> {
            var answering = all.stream().filter(consumer -> !silent.contains(consumer.nodeId())).toList();
            var chosen = answering.isEmpty() ? all : answering;
            return new Address(all, chosen, before.losses() + (chosen.containsAll(before.chosen()) ? 0 : 1));
        });
        return updated == null ? all : updated.chosen();
    }

    /** @param update is called with each address and all its consumers, if the choice may have changed */
    void silent(Set<String> members, BiConsumer<String, List<RegistrationInfo>> update) {
        if (!members.equals(silent)) {
            silent = Set.copyOf(members);
            addresses.forEach((name, address) -> update.accept(name, address.all()));
        }
    }
}
