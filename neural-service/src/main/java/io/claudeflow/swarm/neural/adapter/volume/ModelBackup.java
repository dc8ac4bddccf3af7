package io.claudeflow.swarm.neural.adapter.volume;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.backup.SpooledPages;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.model.StoredVersions;
import io.claudeflow.swarm.neural.model.VersionHistory;
import io.claudeflow.swarm.neural.port.ModelStore;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * The models as a part of backups: those with a pushed or a trained version, because the others can be fetched again. The part is a zip
 * file with a folder for each model, which has its history and its files under their digests.
 */
public final class ModelBackup implements SpooledPages.Content {
    private static final String HISTORY = "/versions.json";
    private static final Set<String> OWN = Set.of("pushed", "trained");

    private final StoredVersions versions;
    private final ModelStore store;

    public ModelBackup(StoredVersions versions, ModelStore store) {
        this.versions = versions;
        this.store = store;
    }

    @Override
    public long save(Path file) throws IOException {
        var models = new TreeMap<>(versions.all());
        models.values().removeIf(history -> history.versions().stream().noneMatch(one -> OWN.contains(one.origin())));
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (var model : models.entrySet()) {
                zip.putNextEntry(new ZipEntry(model.getKey() + HISTORY));
                zip.write(Json.MAPPER.writeValueAsBytes(model.getValue()));
                for (var digest : model.getValue().digests()) {
                    zip.putNextEntry(new ZipEntry(model.getKey() + "/" + digest));
                    Files.copy(store.file(model.getKey(), digest), zip);
                }
            }
        }
        return models.size();
    }

    @Override
    public void restore(Path file) throws IOException {
        try (var zip = new ZipFile(file.toFile())) {
            for (var entry : zip.stream().filter(one -> one.getName().endsWith(HISTORY)).toList()) {
                var model = entry.getName().substring(0, entry.getName().length() - HISTORY.length());
                var history = Json.MAPPER.readValue(zip.getInputStream(entry), VersionHistory.class);
                versions.update(model, present -> {
                    if (!present.versions().isEmpty()) {
                        return present;
                    }
                    history.digests().forEach(digest -> copy(zip, model, digest));
                    return history;
                });
            }
        }
    }

    private void copy(ZipFile zip, String model, String digest) {
        var entry = zip.getEntry(model + "/" + digest);
        try {
            if (entry == null || !store.add(model, zip.getInputStream(entry), Long.MAX_VALUE).equals(digest)) {
                throw new IOException("its file " + digest + " is missing or damaged");
            }
        } catch (IOException e) {
            throw new SwarmException(NeuralCodes.VOLUME_FAILED,
                    "model " + model + " cannot be restored: " + e.getMessage(), e);
        }
    }
}
