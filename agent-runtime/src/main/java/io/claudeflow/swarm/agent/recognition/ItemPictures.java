package io.claudeflow.swarm.agent.recognition;

import io.claudeflow.swarm.documents.DocumentPicture;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/** Reads the pictures of one item on threads of their own, so that the step can call its model meanwhile. One thread may call it. */
public final class ItemPictures implements AutoCloseable {
    /** So many pages of one scan are read at a time. */
    private static final int THREADS = 4;

    private final PictureReader reader;
    private final BooleanSupplier running;
    /** By the index of the picture's passage. */
    private final Map<Integer, Future<PictureText>> texts = new HashMap<>();
    private volatile boolean closed;

    /** @param running false once the step is stopped */
    public ItemPictures(PictureReader reader, BooleanSupplier running) {
        this.reader = reader;
        this.running = running;
    }

    /** Whether the swarm has a neural service. */
    public boolean hasService() {
        return reader.services().neural() != null;
    }

    /** Begins to read those of the pictures that it has not begun yet, and returns at once. */
    public void begin(List<DocumentPicture> pictures) {
        Queue<Runnable> work = new ConcurrentLinkedQueue<>();
        for (var picture : pictures) {
            Promise<PictureText> text = Promise.promise();
            if (texts.putIfAbsent(picture.passage(), text.future()) == null) {
                work.add(() -> text.complete(reader.read(picture, this::wanted)));
            }
        }
        for (int count = Math.min(THREADS, work.size()); count > 0; count--) {
            Thread.ofVirtual().name("recognition").start(() -> {
                for (var next = work.poll(); next != null && wanted(); next = work.poll()) {
                    next.run();
                }
            });
        }
    }

    /** Waits for the texts of the pictures, and returns them by the indexes of their passages. It does not wait once the step is stopped. */
    public Map<Integer, PictureText> read(List<DocumentPicture> pictures) {
        begin(pictures);
        var read = new LinkedHashMap<Integer, PictureText>();
        pictures.forEach(picture -> read.put(picture.passage(),
                await(Objects.requireNonNull(texts.get(picture.passage())))));
        return read;
    }

    private PictureText await(Future<PictureText> text) {
        try {
            return text.isComplete() ? text.result() : Polling.result(this::wanted, text);
        } catch (CancellationException e) {
            return PictureReader.STOPPED;
        }
    }

    private boolean wanted() {
        return !closed && running.getAsBoolean();
    }

    @Override
    public void close() {
        closed = true;
    }
}
