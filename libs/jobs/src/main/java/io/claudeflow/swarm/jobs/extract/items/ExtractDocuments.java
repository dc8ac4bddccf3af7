package io.claudeflow.swarm.jobs.extract.items;

import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.documents.UnreadFile;
import io.claudeflow.swarm.documents.text.Encodings;
import io.claudeflow.swarm.jobs.table.file.WrittenTable;
import io.claudeflow.swarm.jobs.table.items.ItemPattern;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipArchive;
import io.claudeflow.swarm.workspace.input.InputFiles;
import io.claudeflow.swarm.workspace.input.SwarmIgnore;
import io.claudeflow.swarm.workspace.secret.SearchedFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects the documents of files, folders, patterns and zip files. Git's rules do not apply, because documents are often ignored on purpose.
 * The files of a zip file can be read until this is closed.
 */
public final class ExtractDocuments implements Closeable {
    /** A zip file may unpack to more than this only if it grows by at most the factor {@link #MAX_PACKING}, which excludes zip bombs. */
    private static final long MAX_UNPACKED_BYTES = 1L << 30;
    private static final int MAX_PACKING = 100;
    private static final Pattern WILDCARD = Pattern.compile("[*?\\[{]");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\.(.+)\\.icloud");
    private static final String HIDDEN = "hidden and system files";
    private static final String PERSONAL = "files with credentials";

    private final Path directory;
    private final @Nullable Path output;
    private final NavigableMap<String, FileVersion> files = new TreeMap<>();
    private final Map<String, List<String>> leftOutByKind = new TreeMap<>();
    private final Set<Path> seen = new HashSet<>();
    private final Set<Path> folders = new HashSet<>();
    private final List<ZipArchive> archives = new ArrayList<>();
    /** The symbolic links that were found in folders, by the names that their items would have. */
    private final Map<String, Path> links = new TreeMap<>();
    private final List<String> unread = new ArrayList<>();
    private final Set<String> unreadItems = new HashSet<>();
    private byte[] fingerprint = {};

    /** @param output the file that will get the table */
    public ExtractDocuments(Path directory, @Nullable Path output) {
        this.directory = directory;
        this.output = output;
    }

    /** The documents by the names of their items. */
    public NavigableMap<String, FileVersion> files() {
        return files;
    }

    /** A digest of the documents' names, sizes and times of change. */
    String fingerprint() {
        return HexFormat.of().formatHex(fingerprint);
    }

    /** One warning for each kind of files that get no row. */
    public List<String> notices() {
        return leftOutByKind.entrySet()
                .stream()
                .map(kind -> kind.getKey() + " get no row: "
                        + InputFiles.some(InputFiles.NAMED, kind.getValue()))
                .toList();
    }

    /** One sentence for each document that was not read, and whose row will fail. */
    public List<String> unread() {
        return unread;
    }

    /** Whether the file of that item only stands in for a document that was not read. */
    public boolean isUnread(String item) {
        return unreadItems.contains(item);
    }

    /** Adds a file as if it had been found in a folder, so a hidden file and a file with credentials are left out. Its name is a {@link #plain} one. */
    public void addAsFound(String name) throws IOException {
        if (isHidden(name)) {
            leaveOut(HIDDEN, name);
        } else if (SearchedFile.isPersonal(name)) {
            leaveOut(PERSONAL, name);
        } else {
            addFile(directory.resolve(name), name);
        }
    }

    private static boolean isHidden(String plainName) {
        return ("/" + plainName).contains("/.");
    }

    /** Call it once. Throws Invalid. */
    public void addAll(List<String> inputs) {
        inputs.forEach(this::add);
        links.forEach((name, link) -> {
            if (leadsToKnownFiles(link)) {
                leaveOut("symbolic links to other inputs", name);
            } else {
                putUnread(name,
                        "is a symbolic link, which is not followed; name it as an input, or list it in a .swarmignore");
            }
        });
    }

    private boolean leadsToKnownFiles(Path link) {
        try {
            var target = link.toRealPath();
            return link.equals(output) || seen.contains(target) || folders.contains(target);
        } catch (IOException broken) {
            return link.equals(output);
        }
    }

    private void add(String input) {
        var path = directory.resolve(input).normalize();
        try {
            if (input.isEmpty()) {
                throw invalid("an input is empty; write . for the current folder");
            } else if (Files.isDirectory(path)) {
                addFolder(path, name(path), Integer.MAX_VALUE, _ -> true);
            } else if (Files.exists(path)) {
                addFile(path, name(path));
            } else {
                addPattern(input);
            }
        } catch (PatternSyntaxException e) {
            throw invalid(input + " is neither a file nor a pattern: " + e.getDescription());
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, input + " cannot be read: " + e, e);
        }
    }

    /** As with {@code --input}, a path below the current folder keeps its place, and any other one keeps its last name. */
    private String name(Path path) {
        return path.startsWith(directory) ? directory.relativize(path).toString() : String.valueOf(path.getFileName());
    }

    /** The part of an input that names a file or folder. Nothing outside that is read for the input, and no link inside it is followed. */
    public static String origin(Path directory, String input) {
        var wildcard = WILDCARD.matcher(input);
        return Files.exists(directory.resolve(input).normalize()) || !wildcard.find()
                ? input
                : input.substring(0, input.lastIndexOf('/', wildcard.start()) + 1);
    }

    /** Case is ignored, because scanners write SCAN.PDF. */
    private void addPattern(String input) throws IOException {
        int start = origin(directory, input).length();
        if (start == input.length()) {
            throw invalid("there is no file or folder " + input);
        }
        var folder = directory.resolve(input.substring(0, start)).normalize();
        var glob = input.substring(start).toLowerCase(Locale.ROOT);
        var matcher = ItemSettings.matcher(glob);
        int depth = glob.contains("**") ? Integer.MAX_VALUE : glob.split("/", -1).length;
        if (!Files.isDirectory(folder) || !addFolder(folder, name(folder), depth,
                file -> matcher.test(folder.relativize(file).toString().toLowerCase(Locale.ROOT)))) {
            throw invalid("no file matches " + input + "; ** also matches nested folders, as in 'scans/**/*.pdf'");
        }
    }

    /** Returns whether the folder has a wanted file. */
    private boolean addFolder(Path folder, String folderName, int depth, Predicate<Path> wanted) throws IOException {
        var ignore = ignoreRules(folder);
        boolean found = false;
        if (depth == Integer.MAX_VALUE) {
            folders.add(folder.toRealPath());
        }
        try (var entries = Files.list(folder)) {
            for (var entry : entries.sorted().toList()) {
                var path = withoutPlaceholder(entry);
                var name = (folderName.isEmpty() ? "" : folderName + "/") + path.getFileName();
                boolean isFolder = Files.isDirectory(path);
                if (!wanted.test(path) && !(isFolder && depth > 1)) {
                    continue;
                }
                found |= !isFolder;
                if (String.valueOf(path.getFileName()).startsWith(".")) {
                    leaveOut(HIDDEN, name);
                } else if (isFolder && Files.isReadable(path) && !Files.isSymbolicLink(path)) {
                    found |= wanted.test(path)
                            ? addFolder(path, name, Integer.MAX_VALUE, _ -> true)
                            : addFolder(path, name, depth - 1, wanted);
                } else if (SearchedFile.isPersonal(name)) {
                    leaveOut(PERSONAL, name);
                } else if (ignore.namesAnyOf(path)) {
                    leaveOut("files that a .swarmignore names", name);
                } else if (!path.equals(entry)) {
                    putUnread(name, "is only in iCloud; download it, or list it in a .swarmignore");
                } else if (Files.isSymbolicLink(path)) {
                    links.put(name, path);
                } else {
                    addFile(path, name);
                }
            }
        }
        return found;
    }

    /** Up to macOS 13, a hidden file such as .a.pdf.icloud stands for a document that has not been downloaded. Returns that document's path. */
    private static Path withoutPlaceholder(Path entry) {
        var placeholder = PLACEHOLDER.matcher(String.valueOf(entry.getFileName()));
        return placeholder.matches() && !Files.exists(entry.resolveSibling(placeholder.group(1)))
                ? entry.resolveSibling(placeholder.group(1))
                : entry;
    }

    private static SwarmIgnore ignoreRules(Path folder) throws IOException {
        var rules = new ArrayList<Path>();
        for (var above = folder; above != null; above = above.getParent()) {
            rules.add(above.resolve(".swarmignore"));
        }
        return new SwarmIgnore(rules);
    }

    private void addFile(Path path, String name) throws IOException {
        if (!Files.isReadable(path)) {
            putUnread(name,
                    "cannot be read, because you lack the permission; change that, or list it in a .swarmignore");
            return;
        } else if (!Files.isRegularFile(path)) {
            leaveOut(HIDDEN, name);
            return;
        }
        var real = path.toRealPath();
        if (!seen.add(real)) {
            return;
        }
        boolean isOutput = output != null && Files.exists(output) && Files.isSameFile(real, output);
        if (WrittenTable.matches(real) || isOutput && Files.size(real) == 0) {
            leaveOut("the tables of earlier runs", name);
        } else if (isOutput) {
            throw invalid("--output would replace the document " + name + "; give it another name");
        } else if (isZip(name)) {
            addZip(real, name);
        } else {
            put(files.containsKey(name) ? path.toString() : name, FileVersion.of(real), real);
        }
    }

    public static boolean isZip(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".zip");
    }

    /** A zip file that is damaged or too large by itself is one document, whose row fails with the reason. */
    private void addZip(Path file, String zipName) throws IOException {
        try {
            archives.add(new ZipArchive(file, Encodings::of));
        } catch (IOException damaged) {
            put(zipName, FileVersion.of(file), file);
            return;
        }
        var members = archives.getLast().members();
        if (members.stream().mapToDouble(member -> member.file().size()).sum() > Math.max(MAX_UNPACKED_BYTES,
                MAX_PACKING * Files.size(file))) {
            put(zipName, FileVersion.of(file), file);
            return;
        }
        if (members.isEmpty()) {
            leaveOut("empty files", zipName);
        }
        for (var member : members) {
            var name = zipName + "/" + member.name();
            if (isHidden(plain(member.name()))) {
                leaveOut(HIDDEN, name);
                continue;
            }
            try {
                if (member.file().size() <= Conversion.MAX_FILE_BYTES) {
                    member.file().copyTo(OutputStream.nullOutputStream());
                }
                put(name, member.file(), file);
            } catch (ZipArchive.MemberException e) {
                putUnread(name, String.valueOf(e.getMessage()));
            } catch (IOException e) {
                putUnread(name, "is damaged, and cannot be unpacked");
            }
        }
    }

    /** @param origin the file itself, or its zip file */
    private void put(String name, FileVersion file, Path origin) throws IOException {
        var refusal = UnreadFile.refusal(name, file);
        if (refusal.isPresent()) {
            putUnread(name, refusal.get());
        } else if (ItemPattern.isMetadata(name)) {
            leaveOut(HIDDEN, name);
        } else if (file.size() == 0) {
            leaveOut("empty files", name);
        } else {
            addItem(name, file, Files.getLastModifiedTime(origin).toString());
        }
    }

    /** @param reason continues a sentence that begins with the name */
    private void putUnread(String name, String reason) {
        if (ItemPattern.isMetadata(name)) {
            leaveOut(HIDDEN, name);
        } else {
            unread.add(name + " " + reason);
            unreadItems.add(addItem(name, UnreadFile.of(name, reason), reason));
        }
    }

    /**
     * Returns the name of the item.
     *
     * @param version changes when the file does
     */
    private String addItem(String name, FileVersion file, String version) {
        var unique = plain(name);
        for (int copy = 2; files.putIfAbsent(unique, file) != null; copy++) {
            unique = numbered(plain(name), copy);
        }
        var digest = Sha256.digest();
        digest.update(fingerprint);
        fingerprint = digest.digest((unique + "\n" + file.size() + "\n" + version).getBytes(StandardCharsets.UTF_8));
        return unique;
    }

    /** Returns the name of a further file with the same name, such as {@code scan (2).pdf}. */
    public static String numbered(String name, int copy) {
        return name.replaceFirst("(\\.[^./]*)?$", " (" + copy + ")$1");
    }

    /** Makes a name a relative path that stays inside its folder. An upload would read a backslash as a slash. */
    public static String plain(String name) {
        return Arrays.stream(name.replaceAll("[\\p{Cc}\\\\]", "_").split("/", -1))
                .filter(part -> !part.matches("\\.{0,2}"))
                .collect(Collectors.joining("/"));
    }

    private void leaveOut(String kind, String name) {
        leftOutByKind.computeIfAbsent(kind, _ -> new ArrayList<>()).add(name);
    }

    private static SwarmException invalid(String problem) {
        return new SwarmException(ErrorCode.INVALID, problem);
    }

    @Override
    public void close() throws IOException {
        for (var archive : archives) {
            archive.close();
        }
    }
}
