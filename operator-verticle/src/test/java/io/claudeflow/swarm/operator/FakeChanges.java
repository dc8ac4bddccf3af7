package io.claudeflow.swarm.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.operator.mesh.memory.MemoryGateway;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The part of the shared memory that has the changes of a task, and the commit that they apply to. */
public final class FakeChanges implements MemoryGateway {
    /** It is small, so that each archive has several parts. */
    private static final int PART_BYTES = 100;

    /** The contents of the archives in their order. Null stands for parts that have expired. */
    public final Map<StoredArchive, byte @Nullable []> archives = new LinkedHashMap<>();
    public @Nullable String baseCommit;
    /** If it is set, each request fails with it. */
    public @Nullable SwarmException failure;

    /** @param step {@code task}, or a step such as {@code candidate.0} */
    public void add(String step, Path archive) {
        try {
            var bytes = Files.readAllBytes(archive);
            archives.put(new StoredArchive(StoredArchive.CHANGES + step, 1, Math.ceilDiv(bytes.length, PART_BYTES),
                    bytes.length, null, null), bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public MemoryReply ask(MemoryCommand command) {
        if (failure != null) {
            throw failure;
        }
        return switch (command) {
            case MemoryCommand.ListChanges _ -> new MemoryReply.Archives(List.copyOf(archives.keySet()));
            case MemoryCommand.ReadPin(var _, var name) ->
                MemoryReply.Bytes.of(found(name.equals("0") && baseCommit != null ? baseCommit.getBytes(UTF_8) : null));
            case MemoryCommand.ReadPart(var _, var archive, var number) -> {
                var bytes = found(archives.get(archive));
                yield MemoryReply.Bytes.of(Arrays.copyOfRange(bytes, number * PART_BYTES,
                        Math.min(bytes.length, (number + 1) * PART_BYTES)));
            }
            default -> throw new AssertionError(command);
        };
    }

    private static byte[] found(byte @Nullable [] bytes) {
        if (bytes == null) {
            throw new SwarmException(ErrorCode.NOT_FOUND, "there is no such entry");
        }
        return bytes;
    }
}
