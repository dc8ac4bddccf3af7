package io.claudeflow.swarm.cli.task.input;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.adapter.http.Json;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.process.Usage;
import io.claudeflow.swarm.cli.service.MemoryClient;
import io.claudeflow.swarm.cli.terminal.Progress;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Stores files in the shared memory, unless it has them already. */
public record Uploader(MemoryClient memory, KubeObject cluster, Terminal terminal) {
    private static final int NAMED = 5;

    /** Returns the name of the upload. Throws a SwarmException. */
    public String upload(SortedMap<String, FileVersion> files) throws InterruptedException {
        try (var archive = FileChannel.open(Files.createTempFile("swarm-", ".zip"), StandardOpenOption.READ,
                StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            var space = space();
            var digest = Sha256.digest(files.values().stream().mapToLong(FileVersion::size).sum());
            ZipFiles.write(files, new DigestOutputStream(Channels.newOutputStream(archive), digest) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    if (archive.position() + length > space.maxUploadBytes()) {
                        throw tooLarge(files, space);
                    }
                    super.write(bytes, offset, length);
                }

                @Override
                public void close() {
                    // The archive is read next.
                }
            });
            return send(digest, Channels.newInputStream(archive.position(0)), archive.size());
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "the files could not be uploaded: " + e, e);
        }
    }

    /** The swarm's room for files. Of a swarm of release 0.5.0, only the store and the largest upload are known. */
    public FileSpace space() throws InterruptedException {
        boolean s3 = !cluster.text("spec.artifacts.path").isEmpty();
        return memory.fileSpace()
                .orElse(new FileSpace(s3 ? FileSpace.S3 : FileSpace.MEMORY, 0, Long.MAX_VALUE, Long.MAX_VALUE,
                        s3 ? Long.MAX_VALUE : FileSpace.MEMORY_UPLOAD_BYTES));
    }

    /** The same for a zip file. */
    public String upload(byte[] archive) throws IOException, InterruptedException {
        var digest = Sha256.digest();
        digest.update(archive);
        return send(digest, new ByteArrayInputStream(archive), archive.length);
    }

    private String send(MessageDigest digest, InputStream archive, long bytes)
            throws IOException, InterruptedException {
        var name = StoredArchive.UPLOAD + HexFormat.of().formatHex(digest.digest());
        var path = StoredArchive.UPLOADS + "/" + name;
        if (memory.claim(name)) {
            terminal.say("the swarm has these files already");
        } else {
            var progress = new Progress(terminal, "uploaded", bytes);
            long parts = Math.ceilDiv(bytes, StoredArchive.PART_BYTES);
            for (int part = 0; part < parts; part++) {
                memory.putPart(path + "/" + part, progress.add(archive.readNBytes(StoredArchive.PART_BYTES)));
            }
            memory.putPart(path,
                    Json.bytes(JsonNodeFactory.instance.objectNode()
                            .put("parts", parts)
                            .put("lastPartBytes", bytes - (parts - 1) * StoredArchive.PART_BYTES)));
        }
        return name;
    }

    private static SwarmException tooLarge(Map<String, FileVersion> files, FileSpace space) {
        var sizes = new HashMap<String, Long>();
        files.forEach(
                (path, file) -> sizes.merge(path.replaceFirst("^(([^/]*/){1,2}).*", "$1"), file.size(), Long::sum));
        var largest = sizes.entrySet()
                .stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(NAMED)
                .map(folder -> folder.getKey() + " (" + Progress.size(folder.getValue()) + ")")
                .collect(Collectors.joining(", "));
        return new SwarmException(Usage.UPLOAD_OVER_LIMIT,
                "the inputs have more than " + (space.maxUploadBytes() >> 20) + " MiB when they are compressed. The largest are " + largest
                        + ". List what is not needed in a .swarmignore, or "
                        + (space.store().equals(FileSpace.FOLDER)
                                ? "make spec.artifacts.size of the SwarmCluster larger"
                                : "set spec.artifacts.path of the SwarmCluster to a folder in S3"));
    }
}
