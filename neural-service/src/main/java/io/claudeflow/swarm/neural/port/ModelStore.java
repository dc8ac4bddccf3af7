package io.claudeflow.swarm.neural.port;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps the files and documents of each model. Writes are atomic and durable; all methods may fail with VolumeFailed. */
public interface ModelStore {
    List<String> models();

    /** Stores a file and returns its SHA-256 in hex. Fails with TooLarge above {@code most} bytes. */
    String add(String model, InputStream content, long most) throws IOException;

    /** Stores what is written as a file, and returns its SHA-256 in hex. */
    String add(String model, Content content) throws IOException;

    Path file(String model, String digest);

    default byte[] content(String model, String digest) {
        return content(model, digest, 0, Integer.MAX_VALUE);
    }

    byte[] content(String model, String digest, long offset, int most);

    /** In bytes; 0 if the file is missing. */
    long size(String model, String digest);

    /** Deletes all other files of the model. */
    void retain(String model, Set<String> digests);

    <T> Optional<T> read(String model, Document<T> document);

    <T> void write(String model, Document<T> document, T content);

    void delete(String model, Document<?> document);

    void delete(String model);

    /** Writes a file that may be too large for the heap. */
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** A kind of record of which each model may have one. */
    record Document<T>(String name, Class<T> type) {}
}
