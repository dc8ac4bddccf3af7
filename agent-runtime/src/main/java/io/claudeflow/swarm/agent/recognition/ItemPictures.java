package io.claudeflow.swarm.agent.recognition;

import io.claudeflow.swarm.documents.DocumentImage;
import io.claudeflow.swarm.mesh.agent.WaitMessage;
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
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reads the pictures of one item on threads of their own, so that the step can call its model meanwhile. One thread may call it. */
public final class ItemPictures implements AutoCloseable {
    /** So many pages of one scan are read at a time. */
    private static final int THREADS = 4;

    private final PictureReader reader;
    private final Step step;
    /** By the index of the picture's passage. */
    private final Map<Integer, Future<PictureText>> texts = new HashMap<>();
    private volatile boolean closed;

    /** The step that the item belongs to. */
    public interface Step {
        /** False once the step is stopped. Any thread may ask. */
        boolean isRunning();

        /** Whether its own timeout has stopped the step, so that no later attempt should wait for the pictures again. */
        boolean hasTimedOut();

        /** Called when the step begins to wait for a picture that is not ready soon. */
        void waits();
    }

    public ItemPictures(PictureReader reader, Step step) {
        this.reader = reader;
        this.step = step;
    }

    /** Whether the swarm has a neural service. */
    public boolean hasService() {
        return reader.services().neural() != null;
    }

    /** Identifies the service and its models, on which the texts of pictures depend. */
    public String readerVersion() {
        return hasService() + " " + reader.services().modelDigest();
    }

    /** Whether a later step would get the same texts of all pictures that this one has asked for. */
    public boolean isSettled() {
        return !hasService() || texts.values().stream().allMatch(text -> text.result() instanceof PictureText.Read);
    }

    /** Begins to read those of the pictures that it has not begun yet, and returns at once. */
    public void begin(List<DocumentImage> pictures) {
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

    /**
     * Waits for the texts of the pictures, and returns them by the indexes of their passages. After the step's timeout, the remaining pictures are
     * unread. Throws CancellationException if the step is stopped in another way, so that its next attempt reads them.
     */
    public Map<Integer, PictureText> read(List<DocumentImage> pictures) {
        begin(pictures);
        var open = pictures.stream().map(picture -> Objects.requireNonNull(texts.get(picture.passage()))).toList();
        await(open);
        var read = new LinkedHashMap<Integer, PictureText>();
        for (int at = 0; at < pictures.size(); at++) {
            read.put(pictures.get(at).passage(),
                    open.get(at).isComplete() ? open.get(at).result() : PictureReader.STOPPED);
        }
        if (read.containsValue(PictureReader.STOPPED) && !step.hasTimedOut()) {
            throw new CancellationException();
        }
        return read;
    }

    private void await(List<Future<PictureText>> open) {
        var ended = new CountDownLatch(open.size());
        var hasWaited = new AtomicBoolean();
        open.forEach(text -> text.onComplete(_ -> ended.countDown()));
        try (var wait = reader.output().waits().on(WaitMessage.NEURAL_SERVICE)) {
            Polling.until(this::wanted, millis -> {
                if (ended.await(millis, TimeUnit.MILLISECONDS)) {
                    return true;
                }
                if (!hasWaited.getAndSet(true)) {
                    step.waits();
                }
                wait.show(reader.services().queue().reasonToWait(reader.taskUid()));
                return false;
            });
        } catch (CancellationException stopped) {
            // The caller sees which pictures have no text.
        }
    }

    private boolean wanted() {
        return !closed && step.isRunning();
    }

    @Override
    public void close() {
        closed = true;
    }
}
