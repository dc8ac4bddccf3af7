package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.neural.port.ModelStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The versions of a model, the oldest first, and how requests are shared among them.
 *
 * @param source identifies the declaration that was imported last; empty: the model was only pushed
 * @param canaryPercent the share of requests for the newest version; the rest is for {@code serving}
 */
public record VersionHistory(String source, List<ModelVersion> versions, int serving, int canaryPercent) {
    public static final ModelStore.Document<VersionHistory> DOCUMENT = new ModelStore.Document<>("versions",
            VersionHistory.class);
    public static final int ALL = 100;
    static final VersionHistory EMPTY = new VersionHistory("", List.of(), 0, 0);
    private static final int KEPT = 10;

    public VersionHistory {
        versions = List.copyOf(versions);
    }

    int nextNumber() {
        return versions.isEmpty() ? 1 : versions.getLast().number() + 1;
    }

    VersionHistory from(String other) {
        return new VersionHistory(other, versions, serving, canaryPercent);
    }

    /** Gives a new version that share of the requests. If the newest one has the same file, only its share changes. */
    VersionHistory with(ModelVersion version, int percent) {
        var all = new ArrayList<>(versions);
        if (all.isEmpty() || !all.getLast().digest().equals(version.digest()) || all.getLast().type() != version.type()
                || !Objects.equals(all.getLast().vocabulary(), version.vocabulary())) {
            all.add(version);
        }
        if (all.size() > KEPT) {
            all.remove(all.getFirst().number() == serving ? 1 : 0);
        }
        int newest = all.getLast().number();
        return percent == ALL || versions.isEmpty() || newest == serving
                ? new VersionHistory(source, all, newest, 0)
                : new VersionHistory(source, all, serving, percent);
    }

    /** @param to gets all requests; null: the serving version if it shares them with a newer one, else the one before it */
    VersionHistory rolledBack(@Nullable String to) {
        if (to != null || canaryPercent > 0) {
            return new VersionHistory(source, versions, to == null ? serving : version(to).number(), 0);
        }
        int before = versions.stream()
                .mapToInt(ModelVersion::number)
                .filter(number -> number < serving)
                .max()
                .orElseThrow(() -> new SwarmException(NeuralCodes.CONFLICT, "there is no version before " + serving));
        return new VersionHistory(source, versions, before, 0);
    }

    /** The version for a request that has drawn this number from 0 to 99. */
    ModelVersion choose(int draw) {
        return draw < canaryPercent ? versions.getLast() : version(String.valueOf(serving));
    }

    /** A version's share of the requests. */
    public int percent(ModelVersion version) {
        return version.number() == serving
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

    Set<String> digests() {
        return versions.stream()
                .flatMap(version -> Stream.concat(Stream.of(version.digest()), Stream.ofNullable(version.vocabulary())))
                .collect(Collectors.toSet());
    }
}
