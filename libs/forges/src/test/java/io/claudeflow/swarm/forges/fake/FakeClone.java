package io.claudeflow.swarm.forges.fake;

import io.claudeflow.swarm.forges.contract.Clone;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A person's copy of a {@link FakeRepository}. */
final class FakeClone implements Clone {
    private final FakeRepository repository;
    private final Path folder;
    private final Map<String, File> index = new HashMap<>();
    private String head = "";

    FakeClone(FakeRepository repository, Path folder) {
        this.repository = repository;
        this.folder = folder;
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public String stage(File... files) {
        for (var file : files) {
            index.compute(file.path(), (_, _) -> file.mode() == 0 ? null : file);
        }
        return commit().tree();
    }

    @Override
    public String push(String branch, File... files) {
        stage(files);
        head = repository.move(branch, commit());
        return head;
    }

    private FakeRepository.Commit commit() {
        return new FakeRepository.Commit(head, Map.copyOf(index), "Change", "", false);
    }

    @Override
    public void reset(String commit) {
        head = commit;
        index.clear();
        index.putAll(Objects.requireNonNull(repository.commits.get(commit), commit).files());
    }

    @Override
    public void delete(String branch) {
        repository.branches.remove(branch);
    }

    @Override
    public List<String> fetch(String branch) {
        var tip = repository.tip(branch);
        return List.of(tip.id(), tip.tree(), tip.parent());
    }
}
