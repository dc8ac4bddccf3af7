package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.port.StoreConfig;
import io.claudeflow.swarm.mesh.memory.RedisUsers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection to Redis, with pipelining: requests of one event-loop tick are sent as one batch, with one write and one flush. A
 * connection that ends, fails or does not answer in time is closed together with its client, and a new one is opened, because a kept one
 * can stay dead after its server has moved. Uses RESP2, because a push message of RESP3 would be taken for the answer to a request.
 *
 * <p>Used on the Vert.x context that it was created for. Failures: Unavailable (nothing was sent), Indeterminate (no answer came).
 */
final class Pipeline {
    private static final Logger LOG = LoggerFactory.getLogger(Pipeline.class);
    /** The maximum number of unanswered requests. */
    private static final int MAX_OUTSTANDING_REQUESTS = 8_192;
    private static final long PAUSE_MS = 100;
    /** If a batch waits longer than this for the replicas, they may have left the primary. */
    private static final long DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Vertx vertx;
    private final Context context;
    private final StoreConfig config;
    private final Primary primary;
    private final Replicas replicas;
    private final Function<RedisConnection, Future<?>> prepare;
    private @Nullable Redis client;
    private volatile @Nullable RedisConnection connection;
    private List<Question> gathered = new ArrayList<>();
    /** The one of the gathered requests that is sent last. */
    private @Nullable Question last;
    private int outstanding;
    /** A batch is waiting for replicas; requests that arrive meanwhile are sent together after it. */
    private boolean waiting;
    private long sentNanos;
    /**
     * Too few replicas have acknowledged the last batch in time. No other writes are sent until they have acknowledged a {@link #probe}.
     */
    private boolean unacknowledged;
    private boolean closed;
    private boolean complained;

    private record Question(Request request, Promise<Response> answer) {}

    /**
     * Creates a connection that follows the primary.
     *
     * @param replicas must acknowledge writes; an answer of 1, or a list, means that something was written
     * @param prepare  initialises a new connection before it is used
     */
    Pipeline(Vertx vertx, Context context, StoreConfig config, Primary primary, Replicas replicas,
            Function<RedisConnection, Future<?>> prepare) {
        this.vertx = vertx;
        this.context = context;
        this.config = config;
        this.primary = primary;
        this.replicas = replicas;
        this.prepare = prepare;
        primary.follow(this::moved);
        if (replicas.needed() > 0) {
            primary.confirmedBy(this::acknowledgedWithoutDelay);
        }
    }

    private void moved() {
        var former = client;
        if (former == null) {
            open();
        } else {
            lost(former, new SwarmException(ErrorCode.UNAVAILABLE, "another Redis is the primary now"));
        }
    }

    /** Connects as soon as there is a primary, and retries until it is closed. */
    void open() {
        var address = primary.address();
        if (closed || client != null || address == null) {
            return;
        }
        var made = Redis.createClient(vertx,
                Login.to(address, RedisUsers.GATEWAY, config.password(), config.deadline())
                        .setMaxWaitingHandlers(MAX_OUTSTANDING_REQUESTS));
        client = made;
        made.connect()
                .compose(opened -> primary.verify(opened).compose(_ -> prepare.apply(opened)).map(opened))
                .timeout(config.deadline().toMillis(), TimeUnit.MILLISECONDS)
                .onSuccess(opened -> opened(made, opened))
                .onFailure(cause -> lost(made, cause));
    }

    private void opened(Redis from, RedisConnection opened) {
        if (client != from) {
            return;
        }
        opened.exceptionHandler(cause -> lost(from, cause));
        opened.endHandler(_ -> lost(from, new SwarmException(ErrorCode.UNAVAILABLE, "Redis closed the connection")));
        connection = opened;
        unacknowledged = false;
        complained = false;
        LOG.atInfo().addKeyValue("redis", primary.address()).log("connected");
    }

    /** Closes a connection with its client, and schedules a new one. */
    private void lost(Redis from, Throwable cause) {
        if (client != from) {
            return;
        }
        if (!complained) {
            complained = true;
            LOG.atWarn()
                    .addKeyValue("redis", primary.address())
                    .addKeyValue("cause", String.valueOf(cause.getMessage()))
                    .log("no connection, trying again");
        }
        connection = null;
        client = null;
        waiting = false;
        flush();
        // Not awaited, because closing may hang when the server is frozen or gone.
        from.close().onFailure(_ -> {});
        vertx.setTimer(PAUSE_MS, _ -> open());
    }

    Future<Void> close() {
        closed = true;
        var former = client;
        client = null;
        connection = null;
        return former == null ? Future.succeededFuture() : former.close();
    }

    /** Whether the connection is open. Any thread; may be outdated by a moment. */
    boolean connected() {
        return connection != null;
    }

    Future<Response> ask(Request request) {
        return unacknowledged ? Future.failedFuture(tooFew()) : probe(request);
    }

    private static SwarmException tooFew() {
        return new SwarmException(ErrorCode.UNAVAILABLE,
                "too few copies of the memory acknowledge what is written: ask again");
    }

    /** Sends a request even while too few replicas answer, to find out when there are enough again. */
    Future<Response> probe(Request request) {
        if (connection == null) {
            return Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                    "the memory's Redis cannot be reached at the moment: ask again"));
        }
        if (outstanding >= MAX_OUTSTANDING_REQUESTS) {
            return Future.failedFuture(
                    new SwarmException(ErrorCode.EXHAUSTED,
                            "too many requests wait for the memory's Redis: ask again"));
        }
        outstanding++;
        if (gathered.isEmpty()) {
            context.runOnContext(_ -> flush());
        }
        var question = new Question(request, Promise.promise());
        gathered.add(question);
        return question.answer().future();
    }

    /**
     * Like {@link #probe}, but the request is sent after all others of its batch, and only once: further calls before the batch is sent get
     * the same future.
     */
    Future<Response> last(Supplier<Request> request) {
        if (last != null) {
            return last.answer().future();
        }
        var answer = probe(request.get());
        if (!answer.failed()) {
            last = gathered.getLast();
        }
        return answer;
    }

    /** Whether enough replicas have acknowledged the last batch in time. */
    boolean acknowledged() {
        return !unacknowledged;
    }

    private boolean acknowledgedWithoutDelay() {
        return connected() && acknowledged() && (!waiting || System.nanoTime() - sentNanos < DELAY_NANOS);
    }

    /** Ends the batch that is being gathered. */
    private List<Question> take() {
        var questions = gathered;
        gathered = new ArrayList<>(questions.size());
        if (last != null) {
            questions.remove(last);
            questions.add(last);
            last = null;
        }
        return questions;
    }

    private void flush() {
        if (waiting || gathered.isEmpty()) {
            return;
        }
        var questions = take();
        var to = connection;
        var from = client;
        if (to == null || from == null) {
            fail(questions, new SwarmException(ErrorCode.UNAVAILABLE, "the connection to Redis was lost: ask again"));
            return;
        }
        waiting = replicas.needed() > 0;
        sentNanos = System.nanoTime();
        to.batch(requests(questions))
                .timeout(config.deadline().toMillis(), TimeUnit.MILLISECONDS)
                .onSuccess(answers -> answer(questions, answers))
                .onFailure(cause -> {
                    lost(from, cause);
                    fail(questions, new SwarmException(ErrorCode.INDETERMINATE,
                            "no answer from the memory's Redis: " + cause.getMessage(), cause));
                })
                .onComplete(_ -> {
                    if (waiting && client == from) {
                        waiting = false;
                        flush();
                    }
                });
    }

    private List<Request> requests(List<Question> questions) {
        var requests = new ArrayList<Request>(questions.size() + 1);
        questions.forEach(question -> requests.add(question.request()));
        if (replicas.needed() > 0) {
            requests.add(replicas.await());
        }
        return requests;
    }

    private void answer(List<Question> questions, List<Response> answers) {
        outstanding -= questions.size();
        boolean kept = replicas.needed() == 0 || replicas.enough(answers.getLast());
        boolean first = !kept && !unacknowledged;
        unacknowledged = !kept;
        if (first) {
            // These requests would time out in the same way.
            fail(take(), tooFew());
        }
        for (int i = 0; i < questions.size(); i++) {
            var answer = answers.get(i);
            var question = questions.get(i).answer();
            if (kept || answer.type() != ResponseType.MULTI && !answer.toString().equals("1")) {
                question.complete(answer);
            } else {
                question.fail(new SwarmException(ErrorCode.INDETERMINATE,
                        "it is written, but too few replicas of the memory's Redis have it yet"));
            }
        }
    }

    private void fail(List<Question> questions, SwarmException cause) {
        outstanding -= questions.size();
        questions.forEach(question -> question.answer().fail(cause));
    }
}
