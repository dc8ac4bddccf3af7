package io.claudeflow.swarm.neural.adapter.volume;

import com.fasterxml.jackson.databind.JavaType;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.io.Fsync;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.model.VersionHistory;
import io.claudeflow.swarm.neural.port.ModelStore;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One folder per model: its documents as {@code NAME.json}, and its files under their digests in {@code files/}. Each is written under
 * another name, synced and renamed, so a power failure leaves the old one or the new one.
 */
public final class VolumeStore implements ModelStore {
    private static final int FORMAT = 1;
    private static final String FILES = "files";
    private static final String PARTIAL = ".partial";

    private final Path root;

    private record Stored<T>(int format, T content) {}

    private interface Access<T> {
        T run() throws IOException;
    }

    public VolumeStore(Path root) {
        this.root = root;
    }

    @Override
    public List<String> models() {
        return access(root,
                () -> list(root).stream()
                        .map(folder -> folder.getFileName().toString())
                        .filter(DeclaredModel.NAME.asMatchPredicate())
                        .toList());
    }

    @Override
    public String add(String model, InputStream content, long most) throws IOException {
        return add(model, out -> {
            var chunk = new byte[1 << 16];
            long size = 0;
            for (int read = content.read(chunk); read >= 0; read = content.read(chunk)) {
                size += read;
                if (size > most) {
                    throw new SwarmException(ErrorCode.TOO_LARGE, "the file has more than " + (most >> 20) + " MiB");
                }
                if (Thread.currentThread().isInterrupted()) {
                    throw new IOException("the neural service is stopping");
                }
                out.write(chunk, 0, read);
            }
        });
    }

    @Override
    public String add(String model, Content content) throws IOException {
        var partial = Files.createDirectories(folder(model).resolve(FILES)).resolve(PARTIAL);
        var sha256 = Sha256.digest();
        try (var out = new BufferedOutputStream(new DigestOutputStream(Files.newOutputStream(partial), sha256))) {
            content.writeTo(out);
        }
        var digest = HexFormat.of().formatHex(sha256.digest());
        publish(partial, file(model, digest));
        return digest;
    }

    @Override
    public Path file(String model, String digest) {
        return folder(model).resolve(FILES).resolve(digest);
    }

    @Override
    public byte[] content(String model, String digest, long offset, int most) {
        var file = file(model, digest);
        return access(file, () -> {
            try (var in = Files.newInputStream(file)) {
                in.skipNBytes(offset);
                return in.readNBytes(most);
            }
        });
    }

    @Override
    public long size(String model, String digest) {
        return file(model, digest).toFile().length();
    }

    @Override
    public void retain(String model, Set<String> digests) {
        var files = folder(model).resolve(FILES);
        access(files, () -> list(files)).stream()
                .filter(file -> !digests.contains(file.getFileName().toString()))
                .forEach(VolumeStore::remove);
    }

    @Override
    public <T> Optional<T> read(String model, Document<T> document) {
        var file = path(model, document);
        return !Files.exists(file) ? Optional.empty() : access(file, () -> {
            Stored<T> stored = Json.MAPPER.readValue(file.toFile(), type(document));
            if (stored.format() != FORMAT) {
                throw new IOException("it has format " + stored.format() + ", and this release reads " + FORMAT);
            }
            return Optional.of(stored.content());
        });
    }

    @Override
    public <T> void write(String model, Document<T> document, T content) {
        var file = path(model, document);
        var partial = file.resolveSibling(document.name() + PARTIAL);
        try {
            access(file, () -> {
                Json.MAPPER.writerFor(type(document)).writeValue(partial.toFile(), new Stored<>(FORMAT, content));
                return publish(partial, file);
            });
        } finally {
            remove(partial);
        }
    }

    @Override
    public void delete(String model, Document<?> document) {
        remove(path(model, document));
    }

    @Override
    public void delete(String model) {
        // First, so that no version is left without its file.
        delete(model, VersionHistory.DOCUMENT);
        remove(folder(model));
    }

    private static JavaType type(Document<?> document) {
        return Json.MAPPER.getTypeFactory().constructParametricType(Stored.class, document.type());
    }

    private Path path(String model, Document<?> document) {
        return folder(model).resolve(document.name() + ".json");
    }

    private Path folder(String model) {
        if (!DeclaredModel.NAME.matcher(model).matches()) {
            throw Limits.invalid("name",
                    "is '" + model + "', allowed are up to 63 lower-case letters, digits and hyphens");
        }
        return root.resolve(model);
    }

    private Path publish(Path partial, Path file) throws IOException {
        Fsync.force(partial);
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        for (var folder = file.getParent(); folder != null && folder.startsWith(root); folder = folder.getParent()) {
            Fsync.force(folder);
        }
        return file;
    }

    private static void remove(Path path) {
        access(path, () -> {
            list(path).forEach(VolumeStore::remove);
            return Files.deleteIfExists(path);
        });
    }

    private static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    private static <T> T access(Path path, Access<T> access) {
        try {
            return access.run();
        } catch (IOException e) {
            throw new SwarmException(NeuralCodes.VOLUME_FAILED, path + " cannot be read or written: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
    }
}
