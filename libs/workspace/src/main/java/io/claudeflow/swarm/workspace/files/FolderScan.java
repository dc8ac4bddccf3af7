package io.claudeflow.swarm.workspace.files;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.TextDecoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eclipse.jgit.ignore.FastIgnoreRule;
import org.eclipse.jgit.ignore.IgnoreNode;
import org.jspecify.annotations.Nullable;

/** Lists the files and links of a folder by the rules in its {@code .gitignore} and {@code .swarmignore} files. {@code .git} is always left out. */
public final class FolderScan {
    public static final int MAX_FILES = 100_000;
    /** In the upload of a part of a repository: the rules of the folders above that part. */
    public static final String OUTER_RULES = ".gitignore.outer";
    /** What programs leave behind even where nobody has written a .gitignore. */
    private static final Rules USUAL = new Rules("", Ignored.BY_GIT, new IgnoreNode(
            Stream.of("__pycache__/", "node_modules/", ".venv/", ".DS_Store").map(FastIgnoreRule::new).toList()));

    /** A folder that has changed this recently may change again without getting another time. */
    private static final Duration CLOCK_TICK = Duration.ofMillis(20);

    private final Path root;
    private final long settledBefore = TimeUnit.MILLISECONDS.toNanos(Instant.now().minus(CLOCK_TICK).toEpochMilli());
    private final Map<String, Stamp> folders = new HashMap<>();
    private final Filter filter;
    private final NavigableSet<String> only;
    private final Map<String, Stamp> stamps = new LinkedHashMap<>();
    private final NavigableSet<String> leftOut = new TreeSet<>();
    private final Set<String> emptyFolders = new TreeSet<>();

    /** What the rules say about a path, or about a folder above it. */
    public enum Ignored {
        NO,
        BY_GIT,
        BY_SWARM,
        /** A rule with {@code !} in a .swarmignore names it. */
        INCLUDED;

        public boolean excludes() {
            return this == BY_GIT || this == BY_SWARM;
        }
    }

    /** Has the last word. The path of a folder ends with a slash. */
    public interface Filter {
        boolean includes(String path, Ignored ignored);

        /** Whether a file is listed whatever the rules say, which saves the time for matching them. */
        default boolean tracks(String file) {
            return false;
        }
    }

    /** The attributes of a file, of which one changes whenever it is written. */
    public record Stamp(int mode, long size, long inode, long modified, long changed) {
        private static final int TYPE = 0170000;

        /** Null: a process in the background has just deleted the file. */
        static @Nullable Stamp of(Path file) throws IOException {
            try {
                var all = Files.readAttributes(file, "unix:mode,size,ino,lastModifiedTime,ctime",
                        LinkOption.NOFOLLOW_LINKS);
                return new Stamp((int) number(all, "mode"), number(all, "size"), number(all, "ino"),
                        number(all, "lastModifiedTime"), number(all, "ctime"));
            } catch (NoSuchFileException e) {
                return null;
            }
        }

        private static long number(Map<String, Object> attributes, String name) {
            var value = Objects.requireNonNull(attributes.get(name));
            return value instanceof FileTime time ? time.to(TimeUnit.NANOSECONDS) : ((Number) value).longValue();
        }

        boolean isFolder() {
            return (mode & TYPE) == 0040000;
        }

        private boolean isFileOrLink() {
            return (mode & TYPE) == 0100000 || (mode & TYPE) == 0120000;
        }
    }

    private record Rules(String prefix, Ignored kind, IgnoreNode patterns) {}

    private FolderScan(Path root, NavigableSet<String> only, Filter filter) {
        this.only = only;
        this.root = root;
        this.filter = filter;
    }

    /** @param start empty, or a folder below the root with a slash at its end, which is listed even if it is ignored */
    public static FolderScan of(Path root, String start, Filter filter) throws IOException {
        var scan = new FolderScan(root, Collections.emptyNavigableSet(), filter);
        var rules = List.of(USUAL);
        for (int end = 0; end < start.length(); end = start.indexOf('/', end) + 1) {
            rules = scan.withRulesOf(start.substring(0, end), rules);
        }
        Optional.ofNullable(Stamp.of(root.resolve(start))).ifPresent(stamp -> scan.folders.put(start, stamp));
        scan.visit(start, rules, Ignored.NO);
        return scan;
    }

    /**
     * Lists only these files and folders, and does not look at their neighbours.
     *
     * @param only none of them is inside another one, or ends with a slash
     */
    static FolderScan ofPaths(Path root, NavigableSet<String> only, Filter filter) throws IOException {
        var scan = new FolderScan(root, only, filter);
        if (!only.isEmpty()) {
            scan.visit("", List.of(USUAL), Ignored.NO);
        }
        return scan;
    }

    /** Matches the files that a .gitignore with these lines would ignore. */
    public static Predicate<String> matcher(List<String> patterns) {
        var rules = patterns.reversed()
                .stream()
                .map(pattern -> new FastIgnoreRule(pattern.replaceFirst("^\\./", "/")))
                .toList();
        return path -> rules.stream()
                .filter(rule -> rule.isMatch(path, false))
                .findFirst()
                .map(FastIgnoreRule::getResult)
                .orElse(false);
    }

    /** Whether a set of paths has that file, or a file in that folder. */
    public static boolean covers(NavigableSet<String> paths, String path) {
        var next = paths.ceiling(path);
        return next != null && (path.endsWith("/") ? next.startsWith(path) : next.equals(path));
    }

    /** The paths of the files that were added, written or deleted between two scans. */
    public static NavigableSet<String> differences(Map<String, Stamp> before, Map<String, Stamp> after) {
        var paths = new TreeSet<>(before.keySet());
        paths.addAll(after.keySet());
        paths.removeIf(path -> Objects.equals(before.get(path), after.get(path)));
        return paths;
    }

    public NavigableSet<String> files() {
        return new TreeSet<>(stamps.keySet());
    }

    /** Whether another scan would find the same. As git does with its index, it lists no folder, and uses all processors. */
    boolean isCurrent() {
        return folders.entrySet()
                .stream()
                .allMatch(folder -> folder.getValue().changed() < settledBefore && isCurrent(folder))
                && List.copyOf(stamps.entrySet()).parallelStream().allMatch(this::isCurrent);
    }

    private boolean isCurrent(Map.Entry<String, Stamp> known) {
        try {
            return known.getValue().equals(Stamp.of(root.resolve(known.getKey())));
        } catch (IOException e) {
            return false;
        }
    }

    public Map<String, Stamp> stamps() {
        return stamps;
    }

    public NavigableSet<String> leftOut() {
        return leftOut;
    }

    public Set<String> emptyFolders() {
        return emptyFolders;
    }

    private void visit(String prefix, List<Rules> inherited, Ignored above) throws IOException {
        var rules = withRulesOf(prefix, inherited);
        var chosen = new LinkedHashSet<Path>();
        for (var path = only.ceiling(prefix); path != null && path.startsWith(prefix); path = only.higher(path)) {
            int end = path.indexOf('/', prefix.length());
            chosen.add(root.resolve(end < 0 ? path : path.substring(0, end)));
        }
        try (var all = chosen.isEmpty() ? Files.newDirectoryStream(root.resolve(prefix)) : null) {
            for (var child : all == null ? chosen : all) {
                var name = String.valueOf(child.getFileName());
                var stamp = Stamp.of(child);
                var path = prefix + name;
                if (stamp != null && stamp.isFileOrLink() && filter.tracks(path)) {
                    add(path, stamp);
                } else if (stamp != null) {
                    var own = ignored(path, stamp.isFolder(), rules);
                    visit(prefix, name, stamp, rules,
                            own == Ignored.BY_SWARM || own == Ignored.INCLUDED || above == Ignored.NO ? own : above);
                }
            }
        }
    }

    private void visit(String prefix, String name, Stamp stamp, List<Rules> rules, Ignored ignored) throws IOException {
        var path = prefix + name + (stamp.isFolder() ? "/" : "");
        if (name.equalsIgnoreCase(".git") || !stamp.isFolder() && !stamp.isFileOrLink()
                || !filter.includes(path, ignored)) {
            leftOut.add(path);
        } else if (stamp.isFolder()) {
            int before = stamps.size();
            folders.put(path, stamp);
            visit(path, rules, ignored);
            if (stamps.size() == before) {
                emptyFolders.add(prefix + name);
            }
        } else {
            add(path, stamp);
        }
    }

    private void add(String path, Stamp stamp) throws IOException {
        if (path.indexOf('\uFFFD') >= 0) {
            throw new IOException("the name of " + path + " is not UTF-8; rename it");
        }
        stamps.put(path, stamp);
        if (stamps.size() > MAX_FILES) {
            throw new IOException("there are more than " + MAX_FILES + " files, such as " + path
                    + "; list what is not needed in a .swarmignore");
        }
    }

    private static Ignored ignored(String path, boolean folder, List<Rules> rules) {
        for (var file : rules) {
            var ignored = file.patterns().checkIgnored(path.substring(file.prefix().length()), folder);
            if (ignored != null) {
                return ignored ? file.kind() : file.kind() == Ignored.BY_SWARM ? Ignored.INCLUDED : Ignored.NO;
            }
        }
        return Ignored.NO;
    }

    /** In the order in which they apply: all .swarmignore files first, and of each kind the nearest. */
    private List<Rules> withRulesOf(String prefix, List<Rules> inherited) throws IOException {
        var rules = new ArrayList<>(inherited);
        for (var file : List.of(OUTER_RULES, ".gitignore", ".swarmignore")) {
            var kind = file.startsWith(".git") ? Ignored.BY_GIT : Ignored.BY_SWARM;
            var name = prefix + file;
            // Most folders have none, and only the first of these calls finds that out without an exception.
            if (Files.exists(root.resolve(name))
                    && Files.isRegularFile(root.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                var patterns = new IgnoreNode();
                patterns.parse(new ByteArrayInputStream(unicode(root.resolve(name), kind)));
                rules.addFirst(new Rules(prefix, kind, patterns));
            }
        }
        rules.sort(Comparator.comparing(Rules::kind).reversed());
        return rules;
    }

    /** Editors on Windows write a byte order mark, or UTF-16. Other encodings matter only in comments. */
    private static byte[] unicode(Path file, Ignored kind) throws IOException {
        try (var in = Files.newInputStream(file)) {
            var bytes = in.readNBytes(1 << 20);
            try {
                return TextDecoder.plain(TextDecoder.read(bytes)).getBytes(StandardCharsets.UTF_8);
            } catch (SwarmException notUnicode) {
                // A rule with zero bytes matches nothing, and the files that the user wants to hold back would be sent.
                if (kind == Ignored.BY_SWARM && new String(bytes, StandardCharsets.ISO_8859_1).indexOf(0) >= 0) {
                    throw new IOException(file + ": " + notUnicode.getMessage(), notUnicode);
                }
                return bytes;
            }
        }
    }
}
