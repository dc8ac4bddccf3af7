package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.claudeflow.swarm.forges.contract.Clone;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A person's repository with the branch main. It has only an index, so names that are not ASCII do not depend on the locale. */
final class GitClone implements Clone {
    private final Path folder;
    private final String remote;

    GitClone(Path folder, String url, String token) {
        this.folder = folder;
        this.remote = url.replace("://", "://maintainer:" + token + "@") + ".git";
        git("init", "-q", "-b", "main");
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public void reset(String commit) {
        git("reset", "-q", commit);
    }

    private String git(String... arguments) {
        return Programs.text(folder, Stream.concat(Stream.of("git"), Stream.of(arguments)).toArray(String[]::new));
    }

    @Override
    public String stage(File... files) {
        var lines = new StringBuilder();
        for (var file : files) {
            var id = Programs.run(folder, file.content().getBytes(ISO_8859_1), Map.of(),
                    List.of("git", "hash-object", "-w", "--stdin"));
            lines.append(Integer.toOctalString(file.mode()))
                    .append(' ')
                    .append(new String(id, UTF_8).strip())
                    .append('\t')
                    .append(file.path())
                    .append('\0');
        }
        Programs.run(folder, lines.toString().getBytes(UTF_8), Map.of(),
                List.of("git", "update-index", "-z", "--index-info"));
        return git("write-tree");
    }

    @Override
    public String push(String branch, File... files) {
        stage(files);
        git("commit", "-q", "--allow-empty", "-m", "Change");
        git("push", "-q", remote, "HEAD:refs/heads/" + branch);
        return git("rev-parse", "HEAD");
    }

    @Override
    public void delete(String branch) {
        git("push", "-q", remote, ":refs/heads/" + branch);
    }

    @Override
    public List<String> fetch(String branch) {
        git("-c", "fetch.fsckObjects=true", "fetch", "-q", remote, branch);
        return List.of(git("log", "-1", "--format=%H %T %P", "FETCH_HEAD").split(" ", -1));
    }
}
