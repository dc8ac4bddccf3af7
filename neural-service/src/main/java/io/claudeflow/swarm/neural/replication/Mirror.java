package io.claudeflow.swarm.neural.replication;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.model.StoredVersions;
import io.claudeflow.swarm.neural.model.VersionHistory;
import io.claudeflow.swarm.neural.port.ModelStore;
import io.claudeflow.swarm.neural.work.Deadline;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;

/** Makes a secondary replica's versions equal to the primary's. A version serves only when its files are complete. */
public final class Mirror {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private final Replicas replicas;
    private final StoredVersions versions;
    private final ModelStore store;

    public Mirror(Replicas replicas, StoredVersions versions, ModelStore store) {
        this.replicas = replicas;
        this.versions = versions;
        this.store = store;
    }

    public ReplicaReply.Catalog catalog() {
        return replicas
                .ask(Replicas.PRIMARY, new ReplicaCommand.ReadCatalog(), ReplicaReply.Catalog.class, REQUEST_TIMEOUT)
                .await();
    }

    /** Has the primary import a model, and copies it. */
    public void fetch(DeclaredModel model) {
        replicas.ask(Replicas.PRIMARY, new ReplicaCommand.Import(model.name()), ReplicaReply.Status.class,
                Deadline.MAX_TIMEOUT).await();
        copy();
    }

    /** A model that cannot be copied does not hold up the others; its failure is thrown at the end. */
    public synchronized void copy() {
        var wanted = catalog().histories();
        // A damaged history is deleted too, and so copied anew.
        store.models()
                .stream()
                .filter(name -> !wanted.containsKey(name) || !versions.all().containsKey(name))
                .forEach(versions::delete);
        var failures = new ArrayList<SwarmException>();
        wanted.forEach((name, history) -> {
            try {
                copy(name, history);
            } catch (SwarmException e) {
                failures.add(e);
            }
        });
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    private void copy(String model, VersionHistory history) {
        if (!history.equals(versions.all().get(model))) {
            versions.update(model, _ -> {
                history.digests()
                        .stream()
                        .filter(digest -> store.size(model, digest) == 0)
                        .forEach(digest -> download(model, digest));
                return history;
            });
        }
    }

    private void download(String model, String digest) {
        try (var content = new SequenceInputStream(new Chunks(model, digest))) {
            if (!store.add(model, content, Long.MAX_VALUE).equals(digest)) {
                throw new IOException("the primary's file " + digest + " is damaged");
            }
        } catch (IOException e) {
            throw new SwarmException(NeuralCodes.VOLUME_FAILED,
                    "model " + model + " cannot be copied: " + e.getMessage(), e);
        }
    }

    private final class Chunks implements Enumeration<InputStream> {
        private final String model;
        private final String digest;
        private long offset;
        private boolean ended;

        Chunks(String model, String digest) {
            this.model = model;
            this.digest = digest;
        }

        @Override
        public boolean hasMoreElements() {
            return !ended;
        }

        @Override
        public InputStream nextElement() {
            var bytes = replicas
                    .ask(Replicas.PRIMARY, new ReplicaCommand.ReadFile(model, digest, offset), ReplicaReply.Chunk.class,
                            REQUEST_TIMEOUT)
                    .await()
                    .bytes();
            offset += bytes.length;
            ended = bytes.length == 0;
            return new ByteArrayInputStream(bytes);
        }
    }
}
