package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.retry.Backoff;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralReply.ModelState;
import io.claudeflow.swarm.mesh.neural.NeuralReply.ModelStatus;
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
 * The declared, built-in and pushed models with their versions. A version is added only after it has loaded, so the previous version keeps serving after
 * a failure. An {@code agent} parameter of null stands for a person or a member of the bus, who may use every model.
 */
public final class ModelRegistry {
    private static final int IMPORT_WAIT_SECONDS = 5;
    private static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(5);
    private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(10);
    /** A job asks for these models with each picture, so their failures soon add up, and its user runs it again right after a repair. */
    private static final Duration MAX_RETRY_DELAY_OF_RECOGNITION = Duration.ofSeconds(30);

    private final StoredVersions versions;
    private final BuiltInModels builtIns;
    private final @Nullable Consumer<DeclaredModel> primary;
    private final ModelImporter importer;
    private final WorkerPool loaders;
    private final InstantSource clock;
    private final Runnable changed;
    private final Map<String, VersionHistory> histories;
    private final Map<DeclaredModel, Failure> failures = new ConcurrentHashMap<>();
    private final Map<String, Future<?>> imports = new HashMap<>();
    /** The declared models by name, in the order of preference. The map is empty until the mesh operator has declared them. */
    private volatile Map<String, DeclaredModel> declared = Map.of();

    private record Failure(String message, int count, Instant retry) {}

    /**
     * @param primary copies a model from the primary replica; null if this replica is the primary, which imports a model from its path
     * @param changed called when the status of a model has changed
     */
    public ModelRegistry(StoredVersions versions, BuiltInModels builtIns, ModelImporter importer,
            @Nullable Consumer<DeclaredModel> primary, WorkerPool loaders, InstantSource clock, Runnable changed) {
        this.builtIns = builtIns;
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
            nameConflict(model).ifPresentOrElse(
                    why -> states.put(model.name(),
                            new ModelStatus(ModelState.FAILED, "model " + model.name() + ": " + why)),
                    () -> all.put(model.name(), withDefaultSource(model)));
        }
        var declaredNames = Set.copyOf(all.keySet());
        builtIns.all().forEach(builtIn -> all.putIfAbsent(builtIn.name(), builtIn));
        declared = all;
        failures.keySet().retainAll(Set.copyOf(all.values()));
        all.values()
                .stream()
                .filter(model -> declaredNames.contains(model.name()) || histories.containsKey(model.name()))
                .forEach(model -> importIfDue(model).onFailure(_ -> {}));
        all.values().forEach(this::recordAgents);
        list(null).forEach(model -> states.putIfAbsent(model.name(), status(model)));
        return states;
    }

    /**
     * Stores the current agents of a model whose source has not changed, so that the model still belongs to them when its path changes later. A failed
     * write is repeated by the next call of {@link #declare}.
     */
    private void recordAgents(DeclaredModel model) {
        UnaryOperator<VersionHistory> withCurrentAgents = history -> history.source().equals(source(model))
                && !model.path().isEmpty()
                        ? history.from(history.source(), model.agents())
                        : history;
        var stored = history(model.name());
        if (!withCurrentAgents.apply(stored).equals(stored)) {
            loaders.run(() -> versions.update(model.name(), withCurrentAgents)).onFailure(_ -> {});
        }
    }

    /** Returns the models that {@link #declare} has accepted, and the built-in models. Throws Unavailable if no models have been declared yet. */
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

    /** Returns the reason to refuse a declaration, if its name belongs to a built-in model or to the stored versions of other agents. */
    private Optional<String> nameConflict(DeclaredModel model) {
        if (!model.agents().isEmpty() && builtIns.named(model.name()).isPresent()) {
            return Optional.of("a built-in model has this name; choose another one");
        }
        return Optional.ofNullable(histories.get(model.name()))
                .filter(stored -> !stored.source().equals(source(model)) && !stored.agents().equals(model.agents())
                        && Collections.disjoint(stored.agents(), model.agents()))
                .map(_ -> nameTakenMessage(model.name()));
    }

    private static String nameTakenMessage(String name) {
        return "a stored model of others has this name; choose another one, or: swarm model delete " + name;
    }

    /** Fills in a declaration without a path with the type, path and checksum of the built-in or pushed model of the same name. */
    private DeclaredModel withDefaultSource(DeclaredModel model) {
        return builtIns.named(model.name())
                .or(() -> pushed(model.name()))
                .filter(_ -> model.path().isEmpty())
                .map(sameName -> new DeclaredModel(sameName.name(), sameName.type(), sameName.path(), sameName.sha256(),
                        model.maxBatch(),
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

    /** Returns the agent's own model of that type, or else the first model of that type that all agents may use. */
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
        if (isUpToDate(model)) {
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
     * Returns the version that serves one request. If the model has no version yet, it is imported first.
     *
     * @param version the requested version; if null, a version is chosen at random according to its share of the requests
     */
    public Future<ServedModel> serve(DeclaredModel model, @Nullable String version) {
        var history = histories.get(model.name());
        if (history != null) {
            return Future.succeededFuture(ServedModel.of(model,
                    version == null
                            ? history.choose(ThreadLocalRandom.current().nextInt(VersionHistory.ALL))
                            : history.version(version)));
        }
        return importIfDue(model).compose(_ -> histories.containsKey(model.name())
                ? serve(model, version)
                : Future.failedFuture(new SwarmException(NeuralCodes.MODEL_NOT_LOADED, status(model).problem())));
    }

    /** Like {@link #serve} for callers that send tensors: a newer version with another signature gets no share of their requests. */
    public Future<ServedModel> serveTensors(DeclaredModel model, @Nullable String version) {
        return serve(model, version).map(chosen -> {
            var mainVersion = serving(model.name()).version();
            return version != null || chosen.version().signature().equals(mainVersion.signature())
                    ? chosen
                    : ServedModel.of(model, mainVersion);
        });
    }

    /** Waits for the import, but only for as long as the import of a small model takes. Throws Unavailable if the import has not finished by then. */
    public void awaitImport(DeclaredModel model) {
        try {
            importIfDue(model).await(IMPORT_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "model " + model.name() + " is being fetched; try again",
                    e);
        }
    }

    /** Returns the main version, which gets all requests except the share of a newer canary version. Throws NotFound. */
    public ServedModel serving(String name) {
        var history = history(name);
        return new ServedModel(name, history.version(String.valueOf(history.serving())), 1);
    }

    private boolean isUpToDate(DeclaredModel model) {
        var history = histories.get(model.name());
        return history != null && (model.path().isEmpty() || history.source().equals(source(model)));
    }

    private static String source(DeclaredModel model) {
        return String.join(" ", model.type(), model.path(), model.sha256()).strip();
    }

    /** Starts an import if one is due. The future completes when the import has ended, even if it has failed, or at once if no import is due. */
    private synchronized Future<?> importIfDue(DeclaredModel model) {
        var failure = failures.get(model);
        if (isUpToDate(model) || model.path().isEmpty()
                || failure != null && clock.instant().isBefore(failure.retry())) {
            return Future.succeededFuture();
        }
        return imports.computeIfAbsent(model.name(),
                _ -> loaders.run(() -> fetch(model, failure == null ? 0 : failure.count())));
    }

    private void fetch(DeclaredModel model, int failureCount) {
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
            var longest = switch (ModelType.of(model.type())) {
                case TEXT_DETECTION, TEXT_RECOGNITION -> MAX_RETRY_DELAY_OF_RECOGNITION;
                default -> MAX_RETRY_DELAY;
            };
            failures.put(model, new Failure(String.valueOf(e.getMessage()), failureCount + 1,
                    clock.instant().plus(Backoff.delay(FIRST_RETRY_DELAY, longest, failureCount))));
        } finally {
            synchronized (this) {
                imports.keySet().remove(model.name());
            }
            changed.run();
        }
    }

    /**
     * Adds a version, and creates the model if there is none of that name.
     *
     * @param type the model's type; if null, an existing model keeps its type and a new one gets {@link ModelType#OTHER}
     * @param percent the new version's share of the requests
     */
    public void push(String name, @Nullable ModelType type, byte[] file, int percent) {
        var known = visible(name, null);
        if (known.isEmpty() && histories.containsKey(name)) {
            // The model is no longer declared, but its stored versions may be private to an agent.
            throw new SwarmException(NeuralCodes.CONFLICT, "model " + name + ": " + nameTakenMessage(name));
        }
        var modelType = known.map(model -> ModelType.of(model.type())).orElse(type == null ? ModelType.OTHER : type);
        if (type != null && type != modelType) {
            throw Limits.invalid("type", "is " + type.word() + ", but " + name + " is of type " + modelType.word());
        }
        // Otherwise a later first import would replace the pushed version.
        known.ifPresent(this::awaitImport);
        var source = known.filter(model -> !model.path().isEmpty()).map(ModelRegistry::source).orElse("");
        versions.update(name, history -> {
            var next = history.with(importer.accept(name, modelType, file, history.nextNumber(), null), percent);
            // A failed download stops counting as a problem only if the pushed version gets all requests.
            return known.isPresent() && percent < VersionHistory.ALL && !history.versions().isEmpty()
                    ? next
                    : next.from(source, known.map(DeclaredModel::agents).orElse(Set.of()));
        });
        changed.run();
    }

    /** Makes a trained version the serving one. Throws Conflict if the version that it was compared with is no longer serving. */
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

    /** @param to the version that gets all requests; null selects the previous version */
    public void rollBack(String name, @Nullable String to) {
        versions.update(find(name, null).name(), history -> history.rolledBack(to));
    }

    /** Deletes all versions of a model, even if it is no longer declared. A model that is still declared is imported again. */
    public void delete(String name) {
        versions.delete(name);
        failures.keySet().removeIf(model -> model.name().equals(name));
        changed.run();
    }
}
