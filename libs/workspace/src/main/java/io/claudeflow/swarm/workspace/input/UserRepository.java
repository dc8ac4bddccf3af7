package io.claudeflow.swarm.workspace.input;

import io.claudeflow.swarm.workspace.environment.Borrowed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** What git says about a folder of the user, whose own settings apply. Without git or a repository, all answers are empty. */
public record UserRepository(Path folder) {
    private static final int MAX_ARGUMENTS = 500;

    public NavigableSet<String> tracked() throws InterruptedException {
        return paths("ls-files", "-z", "--recurse-submodules");
    }

    /** Also by the rules outside the folder. The path of a folder ends with a slash. */
    NavigableSet<String> ignored() throws InterruptedException {
        return paths("ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory");
    }

    /** The rules of the folders above this one that apply at any depth, and the paths that are ignored now. Empty at the top. */
    String outerRules() throws IOException, InterruptedException {
        var rules = new ArrayList<String>();
        for (var above : foldersAbove()) {
            if (Files.isRegularFile(above.resolve(".gitignore"))) {
                rules.addAll(0,
                        new String(Files.readAllBytes(above.resolve(".gitignore")), StandardCharsets.UTF_8).lines()
                                .filter(line -> line.matches("(?!#)(\\*\\*/.+|[^/]+/?)"))
                                .toList());
            }
        }
        if (!rules.isEmpty()) {
            ignored().forEach(path -> rules.add("/" + path));
        }
        return rules.stream().map(rule -> rule + "\n").collect(Collectors.joining());
    }

    /** The real paths of the repository's folders above this one, the nearest first. */
    List<Path> foldersAbove() throws IOException, InterruptedException {
        return Stream.iterate(folder.toRealPath(), inner -> inner.resolveSibling(""))
                .skip(1)
                .limit(prefix().chars().filter(character -> character == '/').count())
                .toList();
    }

    /** The path from the top of the repository to the folder, with a slash at its end. */
    public String prefix() throws InterruptedException {
        return git("rev-parse", "--show-prefix").replaceFirst("\n$", "");
    }

    /** The real path of the top of the repository. */
    public Optional<Path> top() throws InterruptedException {
        return lines("rev-parse", "--show-toplevel").stream().findFirst().map(Path::of);
    }

    /** The top of the repository if that ignores this folder, as it does {@code build/}. A repository of the whole home is no project. */
    public Optional<Path> topIfIgnored(Path home) throws InterruptedException {
        return git("check-ignore", ".").isEmpty() || prefix().isEmpty()
                ? Optional.empty()
                : top().filter(top -> !home.startsWith(top));
    }

    /** What HEAD and the tags reach. Empty if there is no commit yet. */
    public Optional<Borrowed.History> history(String place) throws IOException, InterruptedException {
        var answers = lines("rev-parse", "--git-path", "objects", "--git-path", "shallow", "HEAD",
                "--symbolic-full-name",
                "HEAD");
        if (answers.size() != 4) {
            return Optional.empty();
        }
        var refs = new TreeMap<String, String>();
        var format = "--format=%(refname) %(objectname)";
        Stream.concat(lines("for-each-ref", format, "refs/tags").stream(),
                lines("for-each-ref", format, "--merged=HEAD", "refs/heads", "refs/remotes").stream())
                .forEach(line -> refs.put(line.substring(0, line.indexOf(' ')), line.substring(line.indexOf(' ') + 1)));
        var shallow = folder.resolve(answers.get(1));
        return Optional.of(new Borrowed.History(place, folder.resolve(answers.getFirst()).toRealPath().toString(),
                answers.get(2), answers.getLast().startsWith("refs/") ? answers.getLast() : null, refs,
                Files.exists(shallow) ? Files.readAllLines(shallow) : List.of()));
    }

    /** The paths of all files that HEAD, the tags and their ancestors have. */
    public NavigableSet<String> everTracked() throws InterruptedException {
        return paths("log", "-z", "--format=", "--name-only", "--no-renames", "--no-show-signature", "--diff-filter=A",
                "--root", "-m", "HEAD", "--tags");
    }

    /** The size of all its objects on the disk. */
    public long bytes() throws InterruptedException {
        return lines("count-objects", "-v").stream()
                .filter(line -> line.matches("size(-pack)?: \\d+"))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)) << 10)
                .sum();
    }

    /** The names of the filters, such as {@code lfs}, through which git reads one of these files. */
    public Set<String> filters(Collection<String> files) throws InterruptedException {
        var filters = new TreeSet<>(attribute("filter", files).values());
        filters.removeIf(name -> !name.matches("(?!(unspecified|unset|set)$)[\\w-]+"));
        return filters;
    }

    /** What {@code .gitattributes} says about each of these files: a value, or {@code set}, {@code unset} or {@code unspecified}. */
    Map<String, String> attribute(String name, Collection<String> files) throws InterruptedException {
        var values = new TreeMap<String, String>();
        for (var some : files.stream().gather(Gatherers.windowFixed(MAX_ARGUMENTS)).toList()) {
            var fields = git(Stream.concat(Stream.of("check-attr", "-z", name, "--"), some.stream())
                    .toArray(String[]::new)).split("\0", -1);
            for (int value = 2; value < fields.length; value += 3) {
                values.put(fields[value - 2], fields[value]);
            }
        }
        return values;
    }

    List<String> lines(String... arguments) throws InterruptedException {
        return git(arguments).lines().toList();
    }

    private NavigableSet<String> paths(String... arguments) throws InterruptedException {
        return Stream.of(git(arguments).split("\0", -1))
                .filter(path -> !path.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Process start(String... arguments) throws IOException {
        return new ProcessBuilder(
                Stream.concat(Stream.of("git", "-c", "core.fsmonitor=false"), Stream.of(arguments)).toList())
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    String git(String... arguments) throws InterruptedException {
        try {
            var process = start(arguments);
            var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.waitFor() == 0 ? output : "";
        } catch (IOException withoutGit) {
            return "";
        }
    }
}
