package io.claudeflow.swarm.memory.adapter.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.names.HostsFileResolverProvider;
import io.claudeflow.swarm.memory.HazelcastProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A network partition between members: the side with the entries keeps them, and members without a majority reject requests. */
@Tag("thorough")
class SplitIT {
    private static final List<String> HOSTS = List.of("127.48.0.1", "127.48.0.2", "127.48.0.3");

    @TempDir
    private Path folder;

    private List<HazelcastProcess> members = List.of();

    @AfterEach
    void stop() {
        members.forEach(ServerProcess::close);
    }

    private static EntryId id(int number) {
        return new EntryId("split", "entry" + number);
    }

    private static void fill(OpenStore<HazelcastStore> store, int entries) {
        store.insistOnEach(entries, (open, number) -> open.write(id(number), OpenStore.entry(100), EntryStore.NONE));
    }

    /** The number of the first entries that still exist. */
    private static long kept(OpenStore<HazelcastStore> store, int entries) {
        return store.insistOnEach(entries, (open, number) -> open.read(id(number)))
                .stream()
                .filter(Optional::isPresent)
                .count();
    }

    private static Future<Boolean> delete(EntryStore store, EntryId id) {
        return store.read(id)
                .compose(found -> found.isEmpty()
                        ? Future.succeededFuture(true)
                        : store.delete(id, found.get().version()));
    }

    private void names(String text) throws IOException {
        Files.writeString(folder.resolve("hosts"), text);
    }

    @Test
    void oneThatComesAloneWipesNothing() throws IOException {
        var both = HOSTS.get(0) + " first\n" + HOSTS.get(1) + " second\n";
        names(both);
        members = HazelcastProcess.start(folder, 64 << 20, HOSTS.subList(0, 2), List.of("first", "second"),
                "-D" + HostsFileResolverProvider.PROPERTY + "=" + folder.resolve("hosts"),
                "-Dsun.net.inetaddr.ttl=0", "-Dsun.net.inetaddr.negative.ttl=0");
        try (var store = HazelcastProcess.store(members)) {
            fill(store, 3_000);
            names(HOSTS.getFirst() + " first\n");
            members.getFirst().restart();
            members.getFirst().awaitUnready();
            names(both);
            members.forEach(HazelcastProcess::awaitReady);
            assertEquals(3_000, kept(store, 3_000));
        }
    }

    /** One, unless {@code -Drepeat} asks for more. */
    static IntStream rounds() {
        return IntStream.rangeClosed(1, Integer.getInteger("repeat", 1));
    }

    @ParameterizedTest
    @MethodSource("rounds")
    void whatWasDeletedWithoutAMemberStaysDeleted() {
        members = HazelcastProcess.start(folder, 64 << 20, HOSTS);
        try (var store = HazelcastProcess.store(members)) {
            fill(store, 100);
            members.getFirst().freeze();
            store.insistOnEach(50, (open, number) -> delete(open, id(number)));
            members.getFirst().thaw();
            members.getFirst().awaitUnready();
            members.getFirst().awaitReady();
            members.getLast().close();
            assertEquals(0, kept(store, 50));
            assertEquals(50, kept(store, 100));
        }
    }

    @Test
    void whoDoesNotSeeMostOfTheOthersAnswersNothing() {
        members = HazelcastProcess.start(folder, 64 << 20, HOSTS.subList(0, 2));
        try (var store = HazelcastProcess.store(members)) {
            fill(store, 100);
            store.insist(HazelcastStore::probe);
            members.getFirst().close();
            members.getLast().awaitUnready();
            refuses(store, open -> open.read(id(1)));
            refuses(store, open -> open.list("split", "", "", 10));
            refuses(store, open -> open.delete(id(1), 1));
            refuses(store, HazelcastStore::probe);
            members.getFirst().restart();
            assertEquals(100, kept(store, 100));
        }
    }

    private static void refuses(OpenStore<HazelcastStore> store, Function<HazelcastStore, Future<?>> question) {
        Awaitility.await("the loss to be noticed").untilAsserted(() -> {
            var refused = assertThrows(SwarmException.class, () -> store.ask(open -> question.apply(open).mapEmpty()));
            assertEquals(ErrorCode.UNAVAILABLE, refused.code(), refused::getMessage);
        });
    }
}
