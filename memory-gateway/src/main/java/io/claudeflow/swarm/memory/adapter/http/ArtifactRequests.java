package io.claudeflow.swarm.memory.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.kit.http.QueryParameters;
import io.claudeflow.swarm.memory.artifact.Artifacts;
import io.claudeflow.swarm.memory.artifact.RecordedArtifacts;
import io.claudeflow.swarm.memory.artifact.Uploads;
import io.claudeflow.swarm.memory.port.TaskDirectory;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.SpareUploads;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests for artifacts, uploads and pins. */
public final class ArtifactRequests {
    private static final String TASK = StoredArchive.PATH + "/{task}";
    private static final String ARCHIVE = TASK + "/{step}/{attempt}";
    private static final String PART = ARCHIVE + "/{part}";
    private static final String UPLOAD = StoredArchive.UPLOADS + "/{upload}";
    private static final String PIN = StoredArchive.PINS + "/{task}/{name}";
    private static final Pattern DIGEST = Pattern.compile(StoredArchive.UPLOAD + "[0-9a-f]{64}");
    static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,99}");
    private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,8}");
    /** Reading gigabytes back from S3 would outlast the request, so a person's larger upload is verified only by its readers. */
    private static final int VERIFIED_PARTS = 128;
    /** The holder of the claims of all clients that name none. */
    private static final String ANYBODY = "anybody";
    static final HttpReply DONE = new HttpReply(204, Map.of(), Buffer.buffer());

    private final Artifacts artifacts;
    private final Uploads uploads;
    private final RecordedArtifacts recorded;
    private final Supplier<Future<FileSpace>> space;
    private final TaskDirectory tasks;
    private final HttpReply completed;

    /** @param persistent whether the memory has volumes */
    public ArtifactRequests(Artifacts artifacts, Uploads uploads, RecordedArtifacts recorded,
            Supplier<Future<FileSpace>> space, TaskDirectory tasks, MemoryBackend backend,
            boolean persistent) {
        this.artifacts = artifacts;
        this.uploads = uploads;
        this.recorded = recorded;
        this.space = space;
        this.tasks = tasks;
        completed = persistent
                ? DONE
                : DONE.with(TaskData.WARNING_HEADER,
                        "Artifacts and changes of files are lost when the memory restarts, because it has no volume; create the SwarmCluster without spec.memory.persistence: false"
                                + (backend.volume() == MemoryBackend.Volume.NEVER
                                        ? ", and with spec.memory.type: redis."
                                        : "."));
    }

    /** By the names of their routes. */
    Map<String, Endpoint> endpoints() {
        Endpoint readPart = (routing, _, _) -> artifacts.get(run(routing), number(routing.pathParams(), "part"))
                .map(ArtifactRequests::bytes);
        Endpoint writePart = (routing, _, body) -> artifacts
                .put(run(routing), number(routing.pathParams(), "part"), body.getBytes())
                .map(DONE);
        Endpoint complete = (routing, caller, body) -> complete(routing, caller, JsonFields.of(body));
        Endpoint writeUpload = (routing, _, body) -> uploads
                .put(run(routing).taskUid(), number(routing.pathParams(), "part"), body.getBytes(), holder(routing))
                .map(DONE);
        var endpoints = new HashMap<>(Map.<String, Endpoint>of("GET " + TASK, (routing, _, _) -> list(routing), //
                "GET " + PART, readPart, "PUT " + PART, forHolder(writePart), "PUT " + ARCHIVE, forHolder(complete), //
                "GET " + UPLOAD + "/{part}", readPart, "PUT " + UPLOAD + "/{part}", writeUpload, "PUT " + UPLOAD,
                complete, //
                "GET " + UPLOAD,
                (routing, caller, _) -> findUpload(routing, caller).map(found -> HttpReply.json(200, found)), //
                "GET " + PIN, (routing, _, _) -> pin(routing, null), //
                "PUT " + PIN, forHolder((routing, _, body) -> pin(routing, body.getBytes()))));
        endpoints.put("GET " + StoredArchive.UPLOADS,
                (_, _, _) -> space.get().map(found -> HttpReply.json(200, found)));
        return endpoints;
    }

    /** A person who names no holder may still be about to create a task, so the upload is claimed for anybody. */
    private Future<StoredArchive> findUpload(RoutingContext routing, Caller caller) {
        var name = run(routing).taskUid();
        var holder = Objects.requireNonNullElse(holder(routing),
                caller instanceof Caller.Agent ? SpareUploads.NO_CLAIM : ANYBODY);
        return holder.equals(SpareUploads.NO_CLAIM) ? uploads.find(name) : uploads.claim(name, holder);
    }

    private static @Nullable String holder(RoutingContext routing) {
        var holder = routing.request().getHeader(SpareUploads.CLAIM_HEADER);
        if (holder != null && !NAME.matcher(holder).matches()) {
            throw new SwarmException(ErrorCode.INVALID,
                    SpareUploads.CLAIM_HEADER + ": '" + holder + "' does not match " + NAME);
        }
        return holder;
    }

    /** An agent writes only for the tasks that it runs. */
    private Endpoint forHolder(Endpoint write) {
        return (routing, caller,
                body) -> (caller instanceof Caller.Agent agent
                        ? tasks.requireHolder(segment(routing.pathParams(), "task", NAME), agent.name())
                        : Future.<Void>succeededFuture())
                        .compose(_ -> write.answer(routing, caller, body));
    }

    private Future<HttpReply> list(RoutingContext routing) {
        boolean changes = "true".equals(QueryParameters.of(routing).get("changes"));
        return recorded
                .list(segment(routing.pathParams(), "task", NAME), subtasks(routing),
                        "true".equals(QueryParameters.of(routing).get("outvoted")))
                .map(all -> HttpReply.json(200,
                        new StoredArchive.Listing(all.stream()
                                .filter(archive -> archive.step().startsWith(StoredArchive.CHANGES) == changes)
                                .toList())));
    }

    private Future<HttpReply> pin(RoutingContext routing, byte @Nullable [] value) {
        return artifacts
                .pin(segment(routing.pathParams(), "task", NAME), segment(routing.pathParams(), "name", NAME), value)
                .map(ArtifactRequests::bytes);
    }

    private static HttpReply bytes(byte[] content) {
        return HttpReply.of(200, "application/octet-stream", Buffer.buffer(content));
    }

    /** All parts but the last one are full. */
    private Future<HttpReply> complete(RoutingContext routing, Caller caller, JsonFields body) {
        var run = run(routing);
        body.require("parts", "how many were stored");
        body.require("lastPartBytes", "the length of the last part");
        int parts = Objects.requireNonNullElse(body.number("parts", 0, Integer.MAX_VALUE), 0);
        int last = Objects.requireNonNullElse(body.number("lastPartBytes", 0, StoredArchive.PART_BYTES), 0);
        body.finish();
        if (parts == 0 && run.step().startsWith(StoredArchive.CHECKPOINT)) {
            return artifacts.remove(run).map(DONE);
        }
        long bytes = (parts - 1L) * StoredArchive.PART_BYTES + last;
        return (run.taskUid().startsWith(StoredArchive.UPLOAD)
                ? uploads.complete(run.taskUid(), parts, bytes, Objects.requireNonNullElse(holder(routing), ANYBODY),
                        caller instanceof Caller.Agent || parts <= VERIFIED_PARTS)
                : artifacts.complete(run, parts, bytes))
                .map(parts == 0 ? DONE : completed);
    }

    private static Set<String> subtasks(RoutingContext routing) {
        return QueryParameters.of(routing)
                .getAll("of")
                .stream()
                .flatMap(names -> Stream.of(names.split(",")))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }

    private static Artifacts.Run run(RoutingContext routing) {
        return routing.pathParam("upload") == null
                ? run(routing.pathParams())
                : Uploads.run(segment(routing.pathParams(), "upload", DIGEST));
    }

    /** @param path the parameters of a request's path */
    static Artifacts.Run run(Map<String, String> path) {
        return new Artifacts.Run(segment(path, "task", NAME), segment(path, "step", NAME), number(path, "attempt"));
    }

    private static int number(Map<String, String> path, String name) {
        return Integer.parseInt(segment(path, name, NUMBER));
    }

    private static String segment(Map<String, String> path, String name, Pattern allowed) {
        var value = Objects.requireNonNull(path.get(name));
        if (!allowed.matcher(value).matches()) {
            throw new SwarmException(ErrorCode.INVALID, name + ": '" + value + "' does not match " + allowed);
        }
        return value;
    }
}
