package io.claudeflow.swarm.cli.up.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.KubeWatch;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Shows the state of a swarm until it is ready. Each watch has a thread; the caller's thread draws. */
public final class LiveDisplay {
    private static final long REDRAW_MILLIS = 100;

    private final KubeApi api;
    private final Terminal terminal;
    private final Board board;
    private final long begin;
    private final Semaphore changes = new Semaphore(0);
    private final AtomicReference<@Nullable SwarmException> failure = new AtomicReference<>();

    /** {@code begin} is the System.nanoTime() that elapsed times count from. */
    public LiveDisplay(KubeApi api, Terminal terminal, Board board, long begin) {
        this.api = api;
        this.terminal = terminal;
        this.board = board;
        this.begin = begin;
    }

    /**
     * Blocks until these clusters are ready or the limit is over.
     *
     * @param limit null: none
     * @return whether they are ready
     */
    public boolean until(Collection<String> wanted, @Nullable Duration limit) throws InterruptedException {
        return until(() -> board.ready(wanted), limit);
    }

    /** The same for any state of the board. */
    public boolean until(BooleanSupplier reached, @Nullable Duration limit) throws InterruptedException {
        var view = new BoardView(terminal);
        var watches = new ArrayList<KubeWatch>();
        for (var part : Board.Part.values()) {
            var watch = new KubeWatch(api, part.path(), Map.of(), "application/json");
            watches.add(watch);
            Thread.ofPlatform().daemon().start(() -> read(watch, part));
        }
        try {
            long end = limit == null ? Long.MAX_VALUE : System.nanoTime() + limit.toNanos();
            while (true) {
                boolean changed = changes.tryAcquire(REDRAW_MILLIS, TimeUnit.MILLISECONDS);
                changes.drainPermits();
                var failed = failure.get();
                if (failed != null) {
                    throw failed;
                }
                boolean ready = reached.getAsBoolean();
                if (changed || terminal.interactive() || ready) {
                    view.show(board.rows(), Duration.ofNanos(System.nanoTime() - begin));
                }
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
