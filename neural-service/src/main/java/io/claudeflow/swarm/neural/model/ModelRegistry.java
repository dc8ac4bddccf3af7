package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.retry.Backoff;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralReply.ModelState;
import io.claudeflow.swarm.mesh.neural.NeuralReply.ModelStatus;
import io.claudeflow.swarm.neural.work.WorkerPool;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The declared, built-in and pushed models with their versions. A version is added only after it has loaded, so a failure leaves the
 * previous one serving. An {@code agent} of null is a person or a member of the bus, who may use every model.
 */
public final class ModelRegistry {
    private static final int SHORT_IMPORT_SECONDS = 5;
    private static final Duration FIRST_RETRY = Duration.ofSeconds(5);
    private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(10);

    private final StoredVersions versions;
    private final @Nullable Consumer<DeclaredModel> primary;
    private final ModelImporter importer;
    private final WorkerPool loaders;
    private final InstantSource clock;
    private final Runnable changed;
    private final Map<String, VersionHistory> histories;
    private final Map<DeclaredModel, Failure> failures = new ConcurrentHashMap<>();
    private final Map<String, Future<?>> imports = new HashMap<>();
    /** In the order of preference; empty until the mesh operator has declared them. */
    private volatile Map<String, DeclaredModel> declared = Map.of();

    private record Failure(String message, int count, Instant retry) {}

    /**
     * @param primary copies a model from the primary replica; null: this is the primary, which reads its path
     * @param changed called when the status of a model has changed
     */
    public ModelRegistry(StoredVersions versions, ModelImporter importer, @Nullable Consumer<DeclaredModel> primary,
            WorkerPool loaders, InstantSource clock,
            Runnable changed) {
        this.versions = versions;
        this.histories = versions.all();
        this.primary = primary;
        this.importer = importer;
        this.loaders = loaders;
        this.clock = clock;
        this.changed = changed;
    }

    public boolean declared() {
        return !declared.isEmpty();
    }

    /** Replaces the wanted models, and starts to import those that are new, changed, or due for another try. Does not block. */
    public Map<String, ModelStatus> declare(List<DeclaredModel> models) {
        var states = new HashMap<String, ModelStatus>();
        var all = new LinkedHashMap<String, DeclaredModel>();
        for (var model : models) {
            taken(model).ifPresentOrElse(
                    why -> states.put(model.name(),
                            new ModelStatus(ModelState.FAILED, "model " + model.name() + ": " + why)),
                    () -> all.put(model.name(), completed(model)));
        }
        var named = Set.copyOf(all.keySet());
        BuiltInModels.ALL.forEach(builtIn -> all.putIfAbsent(builtIn.name(), builtIn));
        declared = all;
        failures.keySet().retainAll(Set.copyOf(all.values()));
        all.values()
                .stream()
                .filter(model -> named.contains(model.name()) || histories.containsKey(model.name()))
                .forEach(model -> imported(model).onFailure(_ -> {}));
        all.values().forEach(this::recordAgents);
        list(null).forEach(model -> states.putIfAbsent(model.name(), status(model)));
        return states;
    }

    /** Records the new agents of a model whose path is the same, so that it stays theirs when the path changes. A failed write is repeated later. */
    private void recordAgents(DeclaredModel model) {
        UnaryOperator<VersionHistory> moved = history -> history.source().equals(source(model))
                && !model.path().isEmpty()
                        ? history.from(history.source(), model.agents())
                        : history;
        var stored = history(model.name());
        if (!moved.apply(stored).equals(stored)) {
            loaders.run(() -> versions.update(model.name(), moved)).onFailure(_ -> {});
        }
    }

    /** What {@link #declare} has accepted, with the built-in models. Throws Unavailable before that. */
    public List<DeclaredModel> declarations() {
        requireDeclared();
        return List.copyOf(declared.values());
    }

    /** On a secondary replica: takes the primary's {@link #declarations} as they are. */
    public void follow(List<DeclaredModel> models) {
        var all = new LinkedHashMap<String, DeclaredModel>();
        models.forEach(model -> all.put(model.name(), model));
        declared = all;
    }

    /** Explains why a declaration is refused: its name belongs to a model of other agents, or to their stored versions. */
    private Optional<String> taken(DeclaredModel model) {
        if (!model.agents().isEmpty() && BuiltInModels.named(model.name()).isPresent()) {
            return Optional.of("a built-in model has this name; choose another one");
        }
        return Optional.ofNullable(histories.get(model.name()))
                .filter(stored -> !stored.source().equals(source(model)) && !stored.agents().equals(model.agents())
                        && Collections.disjoint(stored.agents(), model.agents()))
                .map(_ -> stored(model.name()));
    }

    private static String stored(String name) {
        return "a stored model of others has this name; choose another one, or: swarm model delete " + name;
    }

    /** A declaration without a path has the type and path of the built-in or pushed model of its name. */
    private DeclaredModel completed(DeclaredModel model) {
        return BuiltInModels.named(model.name())
                .or(() -> pushed(model.name()))
                .filter(_ -> model.path().isEmpty())
                .map(like -> new DeclaredModel(like.name(), like.type(), like.path(), like.sha256(), model.maxBatch(),
                        model.agents()))
                .orElse(model);
    }

    /** The models that an agent may use: declared, then built-in, then pushed ones. */
    public List<DeclaredModel> list(@Nullable String agent) {
        return Stream.concat(declared.keySet().stream(), histories.keySet().stream().sorted())
                .distinct()
                .flatMap(name -> visible(name, agent).stream())
                .toList();
    }

    private void requireDeclared() {
        if (!declared()) {
            throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "the mesh operator has not named the models yet; try again");
        }
    }

    private Optional<DeclaredModel> visible(String name, @Nullable String agent) {
        requireDeclared();
        var model = declared.get(name);
        if (model != null) {
            return agent == null || model.agents().isEmpty() || model.agents().contains(agent)
                    ? Optional.of(model)
                    : Optional.empty();
        }
        return pushed(name);
    }

    private Optional<DeclaredModel> pushed(String name) {
        return Optional.ofNullable(histories.get(name))
                .filter(history -> history.source().isEmpty())
                .map(history -> DeclaredModel.of(name, history.versions().getLast().type().word(), ""));
    }

    /** Throws NotFound, also for the model of another agent. */
    public DeclaredModel find(String name, @Nullable String agent) {
        return visible(name, agent).orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND,
                "there is no model '" + name + "' that you may use; there are "
                        + list(agent).stream().map(DeclaredModel::name).collect(Collectors.joining(", "))));
    }

    /** The agent's own model of that type, else the first one that all may use. */
    public DeclaredModel preferred(ModelType type, @Nullable String agent) {
        return list(agent).stream()
                .filter(model -> ModelType.of(model.type()) == type && (agent != null || model.agents().isEmpty()))
                .min(Comparator.comparing(model -> model.agents().isEmpty()))
                .orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND, "there is no model of type " + type.word()));
    }

    public VersionHistory history(String name) {
        return versions.of(name);
    }

    public synchronized ModelStatus status(DeclaredModel model) {
        if (current(model)) {
            return new ModelStatus(ModelState.READY, "");
        }
        if (model.path().isEmpty()) {
            return new ModelStatus(ModelState.FAILED,
                    "model " + model.name() + " has no path; give it one, or use: swarm model push");
        }
        var failure = failures.get(model);
        return failure == null
                ? new ModelStatus(imports.containsKey(model.name()) ? ModelState.LOADING : ModelState.ON_DEMAND, "")
                : new ModelStatus(ModelState.FAILED,
                        "model " + model.name() + " from " + model.shownPath() + ": " + failure.message());
    }

    /**
     * The version for one request, after the import if there is none yet.
     *
     * @param version null: chosen by the shares
     */
    public Future<ServedModel> serve(DeclaredModel model, @Nullable String version) {
        var history = histories.get(model.name());
        if (history != null) {
            return Future.succeededFuture(ServedModel.of(model,
                    version == null
                            ? history.choose(ThreadLocalRandom.current().nextInt(VersionHistory.ALL))
                            : history.version(version)));
        }
        return imported(model).compose(_ -> histories.containsKey(model.name())
                ? serve(model, version)
                : Future.failedFuture(new SwarmException(NeuralCodes.MODEL_NOT_LOADED, status(model).problem())));
    }

    /** Like {@link #serve} for callers that send tensors: a newer version with another signature gets no share of their requests. */
    public Future<ServedModel> serveTensors(DeclaredModel model, @Nullable String version) {
        return serve(model, version).map(chosen -> {
            var usual = serving(model.name()).version();
            return version != null || chosen.version().signature().equals(usual.signature())
                    ? chosen
                    : ServedModel.of(model, usual);
        });
    }

    /** Blocks for as long as the import of a small model takes. Throws Unavailable if the import is not over then. */
    public void awaitImport(DeclaredModel model) {
        try {
            imported(model).await(SHORT_IMPORT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "model " + model.name() + " is being fetched; try again",
                    e);
        }
    }

    /** The main version, which gets all requests except the share of a newer one on trial. Throws NotFound. */
    public ServedModel serving(String name) {
        var history = history(name);
        return new ServedModel(name, history.version(String.valueOf(history.serving())), 1);
    }

    private boolean current(DeclaredModel model) {
        var history = histories.get(model.name());
        return history != null && (model.path().isEmpty() || history.source().equals(source(model)));
    }

    private static String source(DeclaredModel model) {
        return String.join(" ", model.type(), model.path(), model.sha256()).strip();
    }

    /** Completes when no import is under way or due, whatever its outcome. */
    private synchronized Future<?> imported(DeclaredModel model) {
        var failure = failures.get(model);
        if (current(model) || model.path().isEmpty() || failure != null && clock.instant().isBefore(failure.retry())) {
            return Future.succeededFuture();
        }
        return imports.computeIfAbsent(model.name(),
                _ -> loaders.run(() -> fetch(model, failure == null ? 0 : failure.count())));
    }

    private void fetch(DeclaredModel model, int failed) {
        try {
            if (primary == null) {
                versions.update(model.name(),
                        history -> history.with(importer.fetch(model, history.nextNumber()), VersionHistory.ALL)
                                .from(source(model), model.agents()));
            } else {
                primary.accept(model);
            }
            failures.remove(model);
        } catch (RuntimeException e) {
            failures.put(model, new Failure(String.valueOf(e.getMessage()), failed + 1,
                    clock.instant().plus(Backoff.delay(FIRST_RETRY, MAX_RETRY_DELAY, failed))));
        } finally {
            synchronized (this) {
                imports.keySet().remove(model.name());
            }
            changed.run();
        }
    }

    /**
     * Adds a version, and the model if there is none of that name.
     *
     * @param type null: as it is
     * @param percent its share of the requests
     */
    public void push(String name, @Nullable ModelType type, byte[] file, int percent) {
        var known = visible(name, null);
        if (known.isEmpty() && histories.containsKey(name)) {
            // Its versions may be an agent's own.
            throw new SwarmException(NeuralCodes.CONFLICT, "model " + name + ": " + stored(name));
        }
        var its = known.map(model -> ModelType.of(model.type())).orElse(type == null ? ModelType.OTHER : type);
        if (type != null && type != its) {
            throw Limits.invalid("type", "is " + type.word() + ", but " + name + " is of type " + its.word());
        }
        // Otherwise a later first import would replace the pushed version.
        known.ifPresent(this::awaitImport);
        var source = known.filter(model -> !model.path().isEmpty()).map(ModelRegistry::source).orElse("");
        versions.update(name, history -> {
            var next = history.with(importer.accept(name, its, file, history.nextNumber(), null), percent);
            // A failed download stops counting as a problem only if the pushed version gets all requests.
            return known.isPresent() && percent < VersionHistory.ALL && !history.versions().isEmpty()
                    ? next
                    : next.from(source, known.map(DeclaredModel::agents).orElse(Set.of()));
        });
        changed.run();
    }

    /** Lets a trained version serve. Throws Conflict if the version that it was compared with no longer serves. */
    public void promote(String name, byte[] file, Comparison comparison) {
        versions.update(name, history -> {
            if (history.serving() != comparison.servingVersion()) {
                throw new SwarmException(NeuralCodes.CONFLICT, "another version began to serve during the comparison");
            }
            return history.with(
                    importer.accept(name, serving(name).version().type(), file, history.nextNumber(), comparison),
                    VersionHistory.ALL);
        });
        changed.run();
    }

    /** @param to the version that gets all requests; null: the previous one */
    public void rollBack(String name, @Nullable String to) {
        versions.update(find(name, null).name(), history -> history.rolledBack(to));
    }

    /** Deletes all versions, also of a model that is declared no longer. A declared one is imported anew. */
    public void delete(String name) {
        versions.delete(name);
        failures.keySet().removeIf(model -> model.name().equals(name));
        changed.run();
    }
}
