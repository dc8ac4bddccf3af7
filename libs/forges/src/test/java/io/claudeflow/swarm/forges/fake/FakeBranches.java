package io.claudeflow.swarm.forges.fake;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.claudeflow.swarm.forges.Branches;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.contract.Clone;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** The branches of a {@link FakeForge}. It leaves authors, attributes, and the checks of a patch's paths and old versions to the tests with real git. */
record FakeBranches(FakeForge forge, FakeRepository repository) implements Branches {
    @Override
    public Optional<String> tip(String branch) {
        return forge.call("tip",
                () -> Optional.ofNullable(repository.branches.get(branch)).map(FakeRepository.Commit::id));
    }

    @Override
    public boolean isReplaceable(String commit) {
        return forge.call("isReplaceable", () -> stored(commit).bySwarm());
    }

    @Override
    public Pushed push(Commit commit) {
        return forge.call("push", () -> {
            forge.requireRightToPush();
            var files = files(commit);
            if (files.equals(stored(commit.base()).files())) {
                return new Pushed.Unchanged();
            }
            return commit.placement() == Placement.ON_TIP ? addOnTip(commit, files) : replaceOrAppend(commit, files);
        });
    }

    @Override
    public Optional<String> find(Commit commit, String tip) {
        return forge.call("find", () -> findPushed(commit, tip));
    }

    @Override
    public boolean contains(String tip, String commit) {
        return forge.call("contains", () -> history(tip).anyMatch(commit::equals));
    }

    /** Coarser than git: a file that both have changed in different ways is a conflict. */
    @Override
    public Merge tryMerge(String tip, String baseTip) {
        return forge.call("tryMerge", () -> {
            var old = stored(history(tip).filter(id -> history(baseTip).anyMatch(id::equals)).findFirst().orElseThrow())
                    .files();
            var own = stored(tip).files();
            var base = stored(baseTip).files();
            var lacking = Stream.concat(old.keySet().stream(), own.keySet().stream())
                    .filter(path -> !Objects.equals(own.get(path), old.get(path))
                            && !Objects.equals(own.get(path), base.get(path)))
                    .toList();
            if (lacking.isEmpty()) {
                return Merge.CHANGES_NOTHING;
            }
            return lacking.stream().allMatch(path -> Objects.equals(old.get(path), base.get(path)))
                    ? Merge.CHANGES_FILES
                    : Merge.CONFLICTS;
        });
    }

    private Stream<String> history(String tip) {
        return Stream.iterate(tip, id -> !id.isEmpty(), id -> stored(id).parent());
    }

    private Optional<String> findPushed(Commit commit, String tip) {
        var files = files(commit);
        return history(tip).map(this::stored)
                .filter(found -> found.parent().equals(commit.base()) && found.files().equals(files)
                        && found.time().equals(commit.time().toString()))
                .map(FakeRepository.Commit::id)
                .findFirst();
    }

    private Pushed addOnTip(Commit commit, Map<String, Clone.File> files) {
        var tip = repository.branches.containsKey(commit.branch()) ? repository.tip(commit.branch()).id() : "";
        return tip.equals(commit.base())
                ? move(commit, tip, files)
                : findPushed(commit, tip).<Pushed>map(found -> new Pushed.Done(found, List.of(), List.of()))
                        .orElseGet(() -> new Pushed.ChangedByPerson(tip));
    }

    private Pushed replaceOrAppend(Commit commit, Map<String, Clone.File> files) {
        var tip = repository.branches.get(commit.branch());
        var parent = commit.base();
        boolean appends = commit.placement() == Placement.APPEND;
        if (tip != null && tip.bySwarm()) {
            if (tip.files().equals(files) && (appends || tip.parent().equals(parent))) {
                return new Pushed.Done(tip.id(), List.of(), List.of());
            }
            parent = appends ? tip.id() : parent;
        } else if (tip != null && !tip.id().equals(commit.replaceable())) {
            return new Pushed.ChangedByPerson(tip.id());
        }
        return move(commit, parent, files);
    }

    /** A commit on the tip counts as a person's, as it does with real git. */
    private Pushed move(Commit commit, String parent, Map<String, Clone.File> files) {
        return new Pushed.Done(repository.move(commit.branch(), new FakeRepository.Commit(parent, files,
                commit.message().strip(), commit.time().toString(), commit.placement() != Placement.ON_TIP)), List.of(),
                List.copyOf(repository.hooks));
    }

    private FakeRepository.Commit stored(String id) {
        return Optional.ofNullable(repository.commits.get(id))
                .orElseThrow(() -> ForgeException.refused("the repository has no commit " + id));
    }

    private Map<String, Clone.File> files(Commit commit) {
        var files = new HashMap<>(stored(commit.base()).files());
        commit.changes().forEach(archive -> apply(archive, files));
        return Map.copyOf(files);
    }

    private static void apply(Path archive, Map<String, Clone.File> files) {
        try (var zip = ZipFile.builder().setPath(archive).get()) {
            var entries = Collections.list(zip.getEntries());
            entries.stream()
                    .filter(entry -> entry.getName().startsWith("a/"))
                    .forEach(entry -> files.remove(entry.getName().substring(2)));
            for (var entry : entries) {
                if (entry.getName().startsWith("b/")) {
                    var path = entry.getName().substring(2);
                    try (var content = zip.getInputStream(entry)) {
                        files.put(path, new Clone.File(path, entry.getUnixMode(),
                                new String(content.readAllBytes(), ISO_8859_1)));
                    }
                }
            }
        } catch (IOException e) {
            throw ForgeException.refused("the changes cannot be read as a zip file: " + e.getMessage());
        }
    }
}
