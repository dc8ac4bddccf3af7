package io.claudeflow.swarm.e2e;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/**
 * Disrupts shared memories ({@code memory-disruptions.sh}) while a task writes to each ({@code memory-load.sh}). No acknowledged entry is
 * lost, no deleted one comes back, every request is answered, and MemoryReady does not stay True while writes fail. CONTRIBUTING.md lists
 * the options.
 */
final class MemoryLoad implements AutoCloseable {
    /** All memories, the loss of each member instead of a random one, and also the disruptions that take a minute each. */
    static final boolean EVERYTHING = Boolean.getBoolean("memory.all");

    private static final Pattern GOOD = Pattern
            .compile("(\\d+) kept, \\d+ deleted, lost: , back: , slowest: ([0-9.]+), outages:(.*)");
    private static final Pattern OUTAGE = Pattern.compile("(\\d+)-(\\d+)");
    private static final int ENTRIES = 10_000;
    /** A request waits five seconds for the backend, and may have to wait for its turn. */
    private static final double SLOWEST_SECONDS = 12;
    /** How long a condition may lag behind. */
    private static final int LAG_SECONDS = 30;
    private static final int SAMPLE_SECONDS = 3;

    private final Function<String, Command.Answer> bash;
    private final List<MemoryUnderTest> memories;
    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
    /** "NAME=STATUS" of each swarm's MemoryReady, by seconds since 1970. */
    private final NavigableMap<Long, List<String>> samples = new ConcurrentSkipListMap<>();

    /** @param bash runs a script in which {@code kubectl} speaks to the cluster */
    MemoryLoad(Function<String, Command.Answer> bash, List<MemoryUnderTest> memories) {
        var functions = resource("/memory-disruptions.sh") + "swarms='"
                + memories.stream().map(MemoryUnderTest::name).collect(joining(" ")) + "'\n";
        this.bash = script -> bash.apply(functions + script);
        this.memories = memories;
    }

    void install() {
        run("install", applying(MemoryUnderTest::manifest));
    }

    void installWithWrongImagesFirst() {
        run("install with wrong images", "wrong_images " + applying(MemoryUnderTest::manifest));
    }

    /** Returns when each memory has its first entries; writing goes on until {@link #check}. */
    void write() {
        bash.apply(applying(memory -> """
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: %1$s}
                spec:
                  clusterRef: %1$s
                  timeout: 24h
                  persistentVolumes: [{name: notes, mountPath: /notes, size: 1Gi}]
                  task: |
                %2$s""".formatted(memory.name(), resource("/memory-load.sh").indent(4)))).ok();
        for (var memory : memories) {
            patiently(memory.name() + " has its first entries").until(() -> status(memory, "progress"), "50"::equals);
        }
        var _ = sampler.scheduleAtFixedRate(this::sample, 0, SAMPLE_SECONDS, TimeUnit.SECONDS);
    }

    private void sample() {
        samples.put(Instant.now().getEpochSecond(), bash
                .apply("""
                        field swarmclusters 'range .items[*]}{.metadata.name}={.status.conditions[?(@.type=="MemoryReady")].status}{"\\n"}{end'
                        """)
                .out()
                .lines()
                .toList());
    }

    /**
     * Runs the disruptions in random order.
     *
     * @param dnsOutage a script that makes names unknown for half a minute; null: none
     */
    void disrupt(@Nullable String dnsOutage) {
        var scripts = new ArrayList<>(List.of("each restart", "each resize", "wrong_images"));
        long seed = Long.getLong("memory.seed", System.nanoTime());
        System.out.println("memory.seed=" + seed);
        var random = new Random(seed);
        int copies = memories.stream().mapToInt(MemoryUnderTest::copies).max().orElseThrow();
        for (var loss : List.of("each delete_member ", "each kill_member ")) {
            var members = EVERYTHING ? IntStream.range(0, copies) : IntStream.of(random.nextInt(copies));
            members.forEach(member -> scripts.add(loss + member));
        }
        if (dnsOutage != null) {
            scripts.add(dnsOutage);
        }
        if (EVERYTHING) {
            scripts.add("each slow_member");
        }
        for (int round = 0; round < Integer.getInteger("memory.rounds", 1); round++) {
            Collections.shuffle(scripts, random);
            for (var script : scripts) {
                long begun = Instant.now().getEpochSecond();
                run(script, script);
                if (script.equals(dnsOutage)) {
                    // The writers could not find the gateway, which says nothing about the memory.
                    samples.tailMap(begun).clear();
                }
            }
        }
    }

    /** Runs a script, and waits until all swarms are whole again. */
    void run(String what, String script) {
        var begun = Instant.now();
        System.out.print(bash.apply(script).ok().out());
        patiently("whole swarms after: " + what).during(Duration.ofSeconds(1)).untilAsserted(() -> {
            var settled = bash.apply("each settled");
            assertTrue(settled.exit() == 0, settled.out() + settled.err());
        });
        System.out.println(what + ": whole after " + Duration.between(begun, Instant.now()).toSeconds() + " s");
    }

    void check() {
        bash.apply(applying(memory -> """
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmMemory
                metadata: {name: %1$s}
                spec: {clusterRef: %1$s, namespace: load, key: enough, value: "yes"}
                """.formatted(memory.name()))).ok();
        assertAll(memories.stream().map(memory -> () -> check(memory)));
    }

    private void check(MemoryUnderTest memory) {
        var result = memory.name() + ": " + patiently("the entries of " + memory.name())
                .until(() -> status(memory, "result"), said -> !said.isEmpty());
        System.out.println(result);
        var good = GOOD.matcher(result);
        assertTrue(good.find() && Integer.parseInt(good.group(1)) > ENTRIES
                && Double.parseDouble(good.group(2)) < SLOWEST_SECONDS, result);
        OUTAGE.matcher(good.group(3)).results().forEach(outage -> {
            var during = samples.subMap(Long.valueOf(outage.group(1)), Long.valueOf(outage.group(2))).values();
            long wrong = SAMPLE_SECONDS * during.stream().filter(all -> all.contains(memory.name() + "=True")).count();
            assertTrue(wrong <= LAG_SECONDS,
                    memory.name() + " was MemoryReady for " + wrong + " s of the outage " + outage.group());
        });
    }

    private String status(MemoryUnderTest memory, String field) {
        return bash.apply("field swarmtask/" + memory.name() + " .status." + field).out();
    }

    private String applying(Function<MemoryUnderTest, String> manifest) {
        return memories.stream().map(manifest).collect(joining("---\n", "kubectl apply -f - <<'END'\n", "END\n"));
    }

    private static ConditionFactory patiently(String what) {
        return Awaitility.await(what).atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofSeconds(2));
    }

    private static String resource(String name) {
        try (var script = MemoryLoad.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        sampler.close();
    }
}
