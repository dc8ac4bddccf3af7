package io.claudeflow.swarm.agent.document;

import io.claudeflow.swarm.agent.files.FileVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Bounds the bytes of the documents that are being parsed or sent. The agents of a local swarm share one heap, so they share this limit too. */
public final class DocumentMemory {
    /** A request holds a document about six times: as bytes, as Base64, and in the copies of the body. A model gateway takes 64 MiB at a time. */
    private static final int ALL_BYTES = (int) Math.min(24 << 20, Runtime.getRuntime().maxMemory() / 12);
    /** In Base64 it stays below the longest request of 32 MiB. */
    static final int MAX_FILE_BYTES = Math.min(20 << 20, ALL_BYTES);
    private static final Semaphore FREE = new Semaphore(ALL_BYTES);
    /** Only its holder waits for room, so that small files do not keep overtaking a large one. */
    private static final Semaphore NEXT = new Semaphore(1, true);

    interface Work<T> {
        T run(byte[] content) throws IOException;
    }

    private DocumentMemory() {}

    /** Waits until there is room for the file. Throws CancellationException once it is no longer wanted. */
    static <T> T with(FileVersion file, BooleanSupplier wanted, Work<T> work) throws IOException {
        int bytes = Math.toIntExact(file.size());
        acquire(NEXT, 1, wanted);
        try {
            acquire(FREE, bytes, wanted);
        } finally {
            NEXT.release();
        }
        try {
            return work.run(file.bytes());
        } finally {
            FREE.release(bytes);
        }
    }

    private static void acquire(Semaphore semaphore, int permits, BooleanSupplier wanted) {
        try {
            while (wanted.getAsBoolean()) {
                if (semaphore.tryAcquire(permits, 1, TimeUnit.SECONDS)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new CancellationException();
    }

    /** Sends a request with the attachment in the place of its placeholder. */
    public static <T> T send(Document.Attachment attachment, String request, BooleanSupplier wanted,
            Function<String, T> sender) {
        try {
            return with(attachment.file(), wanted, content -> sender
                    .apply(request.replace(attachment.placeholder(), Base64.getEncoder().encodeToString(content))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
