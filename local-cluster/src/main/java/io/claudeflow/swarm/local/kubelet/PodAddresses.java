package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.local.files.Folders;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assigns loopback addresses {@code 127.s.y.z}, one per pod for its lifetime. When an address was passed to a program in place of a pod's
 * name, the next pod with that name gets the same one. The network {@code s} is chosen at the first start, and reserved by an open port
 * while the cluster runs, so that two clusters on one machine do not conflict. Network and assignments are stored in a file. 
 * Linux accepts all loopback addresses, and macOS only the aliases of lo0. Thread-safe.
 */
final class PodAddresses implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PodAddresses.class);
    private static final int FIRST_NETWORK = 16;
    private static final int NETWORKS = 224;
    private static final int HOSTS = 254 * 254;
    /** The port of the first address that reserves the network. Not used by pods. */
    private static final int CLAIM = 15_790;
    private static final int TRIES = 32;
    /** With aliases: the networks of two swarms and of the training of the class cache, and the addresses in each. */
    private static final int ALIASED_NETWORKS = 3;
    private static final int ALIASES = 100;
    private static final String ANY = "0.0.0.0";
    /** The full name of a pod below its headless Service. */
    private static final Pattern NAME = Pattern
            .compile("([a-z0-9-]+)\\.[a-z0-9-]+\\.([a-z0-9-]+)\\.svc(?:\\.cluster\\.local)?\\b");

    private final Path file;
    private final int network;
    private final ServerSocket claim;
    private final int hosts;
    /** Addresses by the pod's UID, or by its name when they are reserved for that name. */
    private final Map<String, String> byPod = new LinkedHashMap<>();
    /** The UIDs of the current pods, by name. */
    private final Map<String, String> names = new HashMap<>();
    private final Set<String> used = new HashSet<>();
    private int last = -1;

    private PodAddresses(Path file, int network, ServerSocket claim) {
        this.file = file;
        this.network = network;
        this.claim = claim;
        hosts = needsAliases()
                ? (int) IntStream.range(0, HOSTS).takeWhile(host -> usable(address(network, host))).count()
                : HOSTS;
    }

    /**
     * Loads the addresses of a data directory.
     *
     * @throws SwarmException when the system has no such loopback addresses, with the command that adds them; or when another cluster uses
     * the same network
     */
    static PodAddresses open(Path file) {
        try {
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            var addresses = lines.isEmpty()
                    ? choose(file)
                    : claim(file, Integer.parseInt(lines.getFirst().split("\\.")[1]));
            for (var line : lines.subList(Math.min(1, lines.size()), lines.size())) {
                var words = line.split(" ");
                addresses.byPod.put(words[0], words[1]);
                addresses.used.add(words[1]);
            }
            addresses.save();
            return addresses;
        } catch (IOException | IndexOutOfBoundsException | NumberFormatException e) {
            throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "the pods' network cannot be read or kept in " + file + ": " + e.getMessage(), e);
        }
    }

    private static PodAddresses choose(Path file) throws IOException {
        var random = new SecureRandom();
        boolean aliased = needsAliases();
        int first = aliased ? unstoredNetwork(file) : 0;
        for (int tries = 1;; tries++) {
            try {
                return claim(file,
                        FIRST_NETWORK + (aliased ? (first + tries - 1) % ALIASED_NETWORKS : random.nextInt(NETWORKS)));
            } catch (SwarmException e) {
                if (e.code() != ErrorCode.EXHAUSTED || tries == TRIES) {
                    throw e;
                }
            }
        }
    }

    /** The index of the first aliased network that no data directory beside this one has, so that both swarms can run together later. */
    private static int unstoredNetwork(Path file) throws IOException {
        var stored = new StringBuilder();
        try (var folders = Files.list(file.toAbsolutePath().resolve("../..").normalize())) {
            for (var other : folders.map(folder -> folder.resolve(file.getFileName()))
                    .filter(Files::isRegularFile)
                    .filter(Files::isReadable)
                    .toList()) {
                stored.append('\n').append(Files.readString(other, StandardCharsets.ISO_8859_1));
            }
        }
        return IntStream.range(0, ALIASED_NETWORKS)
                .filter(index -> stored.indexOf("\n127." + (FIRST_NETWORK + index) + ".") < 0)
                .findFirst()
                .orElse(0);
    }

    private static PodAddresses claim(Path file, int network) {
        demandUsable(network);
        try {
            var claim = new ServerSocket(CLAIM, 1, InetAddress.ofLiteral(address(network, 0)));
            return new PodAddresses(file, network, claim);
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.EXHAUSTED, "another local cluster has the network 127." + network
                    + ".0.0/16, which the pods of this one have (port " + CLAIM + " of its first address is taken): "
                    + "stop that one first", e);
        }
    }

    private static void demandUsable(int network) {
        if (!usable(address(network, 0))) {
            var networks = network < FIRST_NETWORK + ALIASED_NETWORKS
                    ? "{" + FIRST_NETWORK + ".." + (FIRST_NETWORK + ALIASED_NETWORKS - 1) + "}"
                    : String.valueOf(network);
            throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "each pod needs a loopback address, and this system has only 127.0.0.1. Run this once after each boot:\n"
                            + "  sudo bash -c 'for address in 127." + networks + ".1.{1.." + ALIASES
                            + "}; do ifconfig lo0 alias $address up; done'");
        }
    }

    private static boolean needsAliases() {
        return !usable(address(FIRST_NETWORK, HOSTS - 1));
    }

    private static boolean usable(String address) {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.ofLiteral(address), 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The pod's address: its present one, the one reserved for its name, the one in its status, or the next free one. */
    synchronized String of(PodName pod, @Nullable String told) {
        var present = byPod.get(pod.uid());
        var kept = byPod.get(pod.toString());
        if (present == null && kept != null) {
            return take(pod.uid(), kept);
        }
        names.put(pod.toString(), pod.uid());
        return present != null ? present : free(pod.uid(), told);
    }

    /**
     * Prepares an argument of a program that cannot resolve cluster names: replaces names of pods, including future ones, by their
     * addresses, and 0.0.0.0 by the pod's own address, because listening on all addresses would include those of other pods.
     */
    synchronized String resolve(PodName pod, String text) {
        return NAME.matcher(text)
                .replaceAll(found -> named(found.group(2) + "/" + found.group(1)))
                .replace(ANY, byPod.getOrDefault(pod.uid(), ANY));
    }

    private String named(String pod) {
        var kept = byPod.get(pod);
        if (kept != null) {
            return kept;
        }
        var present = byPod.get(names.getOrDefault(pod, ""));
        return present == null ? free(pod, null) : take(pod, present);
    }

    private String free(String uid, @Nullable String told) {
        if (told != null && !told.isEmpty() && !used.contains(told)) {
            return take(uid, told);
        }
        for (int tries = 0; tries < hosts; tries++) {
            last = (last + 1) % hosts;
            var next = address(last);
            if (!used.contains(next)) {
                return take(uid, next);
            }
        }
        throw new SwarmException(ErrorCode.EXHAUSTED,
                "all " + hosts + " loopback addresses are in use; it waits for another pod to end");
    }

    private String take(String uid, String address) {
        byPod.put(uid, address);
        used.add(address);
        saveOrWarn();
        return address;
    }

    /** The pod's address, if it has one. */
    synchronized @Nullable String known(String uid) {
        return byPod.get(uid);
    }

    synchronized void release(String uid) {
        var address = byPod.remove(uid);
        names.values().remove(uid);
        if (address != null) {
            if (!byPod.containsValue(address)) {
                used.remove(address);
            }
            saveOrWarn();
        }
    }

    /** Releases the addresses of all other pods. */
    synchronized void retain(Set<String> uids) {
        byPod.keySet()
                .stream()
                .filter(pod -> !pod.contains("/") && !uids.contains(pod))
                .toList()
                .forEach(this::release);
    }

    private void saveOrWarn() {
        try {
            save();
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("file", file).setCause(e).log("addresses of pods not kept");
        }
    }

    private void save() throws IOException {
        var text = new StringBuilder("127." + network + ".0.0/16\n");
        byPod.forEach((uid, address) -> text.append(uid).append(' ').append(address).append('\n'));
        Folders.replace(file, text.toString());
    }

    /** Releases the network; the file is kept. */
    @Override
    public void close() {
        try {
            claim.close();
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("the claim of the pods' network was not closed");
        }
    }

    private String address(int host) {
        return address(network, host);
    }

    private static String address(int network, int host) {
        return "127." + network + "." + (1 + host / 254) + "." + (1 + host % 254);
    }
}
