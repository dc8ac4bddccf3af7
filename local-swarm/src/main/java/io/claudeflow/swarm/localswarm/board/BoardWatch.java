package io.claudeflow.swarm.localswarm.board;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.KubeWatch;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps a board up to date from the API server. Each watch has a thread, and the caller's thread tells the observer. */
public final class BoardWatch {
    private static final long UPDATE_MILLIS = 100;

    private final KubeApi api;
    private final Board board;
    private final Semaphore changes = new Semaphore(0);
    private final AtomicReference<@Nullable SwarmException> failure = new AtomicReference<>();

    /** Is called about ten times a second, and after each change of the board. */
    @FunctionalInterface
    public interface Observer {
        Observer NONE = _ -> {};

        /** @param changed whether the board has changed since the last call, or has reached the wanted state */
        void update(boolean changed);
    }

    public BoardWatch(KubeApi api, Board board) {
        this.api = api;
        this.board = board;
    }

    /**
     * Blocks until the board has reached a state, or the limit is over.
     *
     * @param limit null: none
     * @return whether the state was reached
     */
    public boolean until(BooleanSupplier reached, @Nullable Duration limit, Observer observer)
            throws InterruptedException {
        var watches = new ArrayList<KubeWatch>();
        for (var part : Board.Part.values()) {
            var watch = new KubeWatch(api, part.path(), Map.of(), "application/json");
            watches.add(watch);
            Thread.ofPlatform().daemon().start(() -> read(watch, part));
        }
        try {
            long end = limit == null ? Long.MAX_VALUE : System.nanoTime() + limit.toNanos();
            while (true) {
                boolean changed = changes.tryAcquire(UPDATE_MILLIS, TimeUnit.MILLISECONDS);
                changes.drainPermits();
                var failed = failure.get();
                if (failed != null) {
                    throw failed;
                }
                boolean ready = reached.getAsBoolean();
                observer.update(changed || ready);
                if (ready || System.nanoTime() > end) {
                    return ready;
                }
            }
        } finally {
            watches.forEach(KubeWatch::close);
        }
    }

    private void read(KubeWatch watch, Board.Part part) {
        try {
            watch.run(new KubeWatch.Listener() {
                @Override
                public boolean list(JsonNode list) {
                    board.replace(part, KubeObject.itemsOf(list));
                    changes.release();
                    return true;
                }

                @Override
                public boolean event(String type, JsonNode json) {
                    var object = new KubeObject(json);
                    if (type.equals("DELETED")) {
                        board.remove(part, object);
                    } else {
                        board.put(part, object);
                    }
                    changes.release();
                    return true;
                }
            });
        } catch (SwarmException e) {
            failure.compareAndSet(null, e);
            changes.release();
        }
    }
}
