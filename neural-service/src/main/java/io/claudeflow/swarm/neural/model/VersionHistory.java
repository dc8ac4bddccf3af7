package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.neural.port.ModelStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The versions of a model, the oldest first, and how requests are shared among them.
 *
 * @param source identifies the declaration that was imported last; empty: the model was only pushed
 * @param agents of that declaration
 * @param served the versions that a rollback returns to, in the order in which they served, and last the one that serves
 * @param canaryPercent the share of requests for the newest version; the rest is for the one that serves
 */
public record VersionHistory(String source, Set<String> agents, List<ModelVersion> versions, List<Integer> served,
        int canaryPercent) {
    public static final ModelStore.Document<VersionHistory> DOCUMENT = new ModelStore.Document<>("versions",
            VersionHistory.class);
    public static final int ALL = 100;
    static final VersionHistory EMPTY = new VersionHistory("", Set.of(), List.of(), List.of(), 0);
    private static final int KEPT = 10;
    private static final long KEPT_BYTES = 1L << 30;

    public VersionHistory {
        agents = Set.copyOf(agents);
        versions = List.copyOf(versions);
        served = List.copyOf(served);
    }

    /** Returns 0 if there is no version. */
    int serving() {
        return served.isEmpty() ? 0 : served.getLast();
    }

    /** False while a newer version is tried, and after a rollback. */
    public boolean newestServes() {
        return serving() + 1 == nextNumber();
    }

    int nextNumber() {
        return versions.isEmpty() ? 1 : versions.getLast().number() + 1;
    }

    VersionHistory from(String other, Set<String> its) {
        return new VersionHistory(other, its, versions, served, canaryPercent);
    }

    /** Gives a new version that share of the requests. If the newest one has the same file, only its share changes. */
    VersionHistory with(ModelVersion version, int percent) {
        var all = new ArrayList<>(versions);
        if (all.isEmpty() || !all.getLast().digest().equals(version.digest()) || all.getLast().type() != version.type()
                || !Objects.equals(all.getLast().vocabulary(), version.vocabulary())
                || !all.getLast().embeddingOrDefault().equals(version.embeddingOrDefault())) {
            all.add(version);
        }
        var next = new VersionHistory(source, agents, all, served, percent);
        int newest = all.getLast().number();
        if (percent < ALL && newest == serving()) {
            throw new SwarmException(NeuralCodes.CONFLICT, "this file is version " + newest
                    + ", which gets all requests; roll it back before you give it a share");
        }
        return percent == ALL || versions.isEmpty() ? next.servedBy(newest) : next;
    }

    private VersionHistory servedBy(int version) {
        return new VersionHistory(source, agents, versions,
                Stream.concat(served.stream().takeWhile(number -> number != version), Stream.of(version)).toList(), 0);
    }

    /** Drops the oldest versions, trained ones first, while there are too many or too large ones. The newest and the last two that served stay. */
    VersionHistory trimmed(ToLongFunction<ModelVersion> bytes) {
        var kept = new ArrayList<>(versions);
        var needed = served.reversed().stream().limit(2).toList();
        for (var version : versions.stream()
                .limit(versions.size() - 1L)
                .sorted(Comparator.comparing(one -> one.comparison() == null))
                .toList()) {
            if (!needed.contains(version.number())
                    && (kept.size() > KEPT || kept.stream().mapToLong(bytes).sum() > KEPT_BYTES)) {
                kept.remove(version);
            }
        }
        return new VersionHistory(source, agents, kept,
                served.stream().filter(kept.stream().map(ModelVersion::number).toList()::contains).toList(),
                canaryPercent);
    }

    /** @param to gets all requests; null: the serving version if it shares them with a newer one, else the one that served before it */
    VersionHistory rolledBack(@Nullable String to) {
        if (to != null || canaryPercent > 0) {
            return servedBy(to == null ? serving() : version(to).number());
        }
        if (served.size() < 2) {
            throw new SwarmException(NeuralCodes.CONFLICT, "there is no version before " + serving());
        }
        return servedBy(served.get(served.size() - 2));
    }

    /** The version for a request that has drawn this number from 0 to 99. */
    ModelVersion choose(int draw) {
        return draw < canaryPercent ? versions.getLast() : version(String.valueOf(serving()));
    }

    /** A version's share of the requests. */
    public int percent(ModelVersion version) {
        return version.number() == serving()
                ? ALL - canaryPercent
                : version.equals(versions.getLast()) ? canaryPercent : 0;
    }

    /** Throws NotFound. */
    ModelVersion version(String number) {
        for (var version : versions) {
            if (String.valueOf(version.number()).equals(number)) {
                return version;
            }
        }
        throw new SwarmException(ErrorCode.NOT_FOUND, "there is no version '" + number + "'; there are "
                + versions.stream().map(ModelVersion::number).toList());
    }

    public Set<String> digests() {
        return versions.stream()
                .flatMap(version -> Stream.concat(Stream.of(version.digest()), Stream.ofNullable(version.vocabulary())))
                .collect(Collectors.toSet());
    }
}
