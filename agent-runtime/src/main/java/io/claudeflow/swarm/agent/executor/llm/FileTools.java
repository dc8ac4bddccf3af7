package io.claudeflow.swarm.agent.executor.llm;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.agent.llm.Tool;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.workspace.files.ConfinedFile;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads, searches and changes the files of a conversation. The tools are repeatable, because a crash undoes the call that it interrupts. */
final class FileTools {
    static final String EDIT = "edit_file";

    private static final int MAX_NAMED_LINES = 10;
    private static final int MAX_FILE_BYTES = 4 << 20;
    private static final int MAX_FOUND_LINE_CHARS = 300;
    private static final int NOTE_CHARS = 200;

    private final ConversationFolder folder;
    private final SecretMask mask;
    private final int pageChars;

    private interface Action {
        String run(JsonNode arguments) throws IOException;
    }

    /** @param maxOutput the most characters that the model gets of a call */
    FileTools(ConversationFolder folder, SecretMask mask, int maxOutput) {
        this.folder = folder;
        this.mask = mask;
        pageChars = maxOutput - NOTE_CHARS;
    }

    List<Tool> all() {
        return List.of(
                tool("list_files", "Lists the files and folders in a folder of the working directory, which is '.'.",
                        paged("path"), this::list),
                tool("read_file", "Reads a text file.", paged("path"),
                        arguments -> page(read(path(arguments)).lines(), arguments)),
                tool("search_files", "Lists the lines of all files that contain this text, in upper or lower case.",
                        paged("text"), this::search),
                tool("write_file", "Creates or replaces a file.", BuiltInTools.texts("path", "text"),
                        arguments -> replace(path(arguments), arguments.path("text").asText())),
                editTool(),
                tool("delete_file", "Deletes a file.", BuiltInTools.texts("path"), arguments -> {
                    file(path(arguments)).delete();
                    return "Deleted.";
                }));
    }

    /** A model with a shell gets this one too. */
    Tool editTool() {
        return tool(EDIT,
                "Replaces the text old, which has to occur exactly once in the file, with new. An empty old creates a new file. The path is relative to the working directory.",
                BuiltInTools.texts("path", "old", "new"), this::edit);
    }

    private Tool tool(String name, String description, JsonNode schema, Action action) {
        return new Tool(name, description, schema, true, false, arguments -> folder.use(() -> {
            try {
                return new Tool.Output(mask.on(action.run(arguments)), false);
            } catch (NoSuchFileException e) {
                return new Tool.Output("There is no such file.", true);
            } catch (IOException e) {
                return new Tool.Output(e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()),
                        true);
            }
        }));
    }

    private static JsonNode paged(String required) {
        var schema = BuiltInTools.texts(required);
        schema.withObject("/properties/line")
                .put("type", "integer")
                .put("description", "The first line of the output to return. Default: 1.");
        return schema;
    }

    private String page(Stream<String> lines, JsonNode arguments) {
        int number = Math.max(1, arguments.path("line").asInt());
        var page = new StringBuilder();
        for (var rest = lines.skip(number - 1L).iterator(); rest.hasNext(); number++) {
            var line = rest.next();
            if (!page.isEmpty() && page.length() + line.length() > pageChars) {
                return page + "[There is more. Call again with line " + number + ".]";
            }
            page.append(line).append('\n');
        }
        return page.toString();
    }

    /** Models also write {@code ./a}, and the absolute path that they have seen in the shell. */
    private String path(JsonNode arguments) throws IOException {
        return arguments.path("path")
                .asText()
                .replaceFirst("^(" + Pattern.quote(folder.work().toString()) + "|"
                        + Pattern.quote(folder.shownWork().toString()) + ")(/|$)", "")
                .replaceFirst("^\\.(/|$)", "");
    }

    private Path resolve(String path) throws IOException {
        return folder.copy().folder().resolve(path);
    }

    private ConfinedFile file(String path) throws IOException {
        return new ConfinedFile(folder.copy().folder(), path);
    }

    private String read(String path) throws IOException {
        return file(path).version().text(path, MAX_FILE_BYTES);
    }

    private String list(JsonNode arguments) throws IOException {
        var path = path(arguments).replaceFirst("/$", "");
        var listed = path.isEmpty() ? folder.work() : resolve(path);
        if (!Files.isDirectory(listed, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(path + " is not a folder");
        }
        try (var children = Files.list(listed)) {
            return page(children.map(
                    child -> child.getFileName() + (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS) ? "/" : ""))
                    .sorted(), arguments);
        }
    }

    private String search(JsonNode arguments) throws IOException {
        var wanted = arguments.path("text").asText().toLowerCase(Locale.ROOT);
        return page(folder.copy().state().stamps().keySet().stream().sorted().flatMap(path -> matches(path, wanted)),
                arguments);
    }

    private Stream<String> matches(String path, String wanted) {
        try {
            if (file(path).version().size() > MAX_FILE_BYTES) {
                return Stream.of(path + ": too long to be searched");
            }
            var lines = mask.on(read(path)).lines().toList();
            return IntStream.range(0, lines.size())
                    .filter(at -> lines.get(at).toLowerCase(Locale.ROOT).contains(wanted))
                    .mapToObj(at -> path + ":" + (at + 1) + ": "
                            + lines.get(at).replaceFirst("(?s)^(.{" + MAX_FOUND_LINE_CHARS + "}).+", "$1…"));
        } catch (IOException notText) {
            return Stream.empty();
        }
    }

    /** A file keeps its line endings, which the model does not see. */
    private String replace(String path, String text) throws IOException {
        var file = resolve(path);
        boolean windows = Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.size(file) <= MAX_FILE_BYTES
                && Files.readString(file, StandardCharsets.ISO_8859_1).matches("(?s)[^\n]*\r\n.*");
        return write(path, (windows ? text.replaceAll("\r?\n", "\r\n") : text).getBytes(StandardCharsets.UTF_8));
    }

    private String write(String path, byte[] content) throws IOException {
        var file = resolve(path);
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(path + " is a folder or a symbolic link");
        }
        file(path).write(content);
        return "Written.";
    }

    /** The model sees no carriage returns, so its texts get those of the file. */
    private String edit(JsonNode arguments) throws IOException {
        var path = path(arguments);
        var given = arguments.path("old").asText();
        if (given.isEmpty()) {
            if (resolve(path).toFile().length() > 0) {
                throw new IOException("old is empty, but " + path + " exists; give the text to replace");
            }
            return replace(path, arguments.path("new").asText());
        }
        var version = file(path).version();
        try {
            var _ = read(path);
        } catch (IOException e) {
            throw version.mode() == FileVersion.Mode.LINK
                    ? e
                    : new IOException(path
                            + " is binary, too long or not in UTF-8, so edit_file cannot change it; use a command if you have the shell",
                            e);
        }
        var text = new String(file(path).version().bytes(), StandardCharsets.UTF_8);
        var newline = text.contains("\r\n") && text.contains(given.replaceAll("\r?\n", "\r\n")) ? "\r\n" : "\n";
        var old = given.replaceAll("\r?\n", newline);
        if (text.indexOf('\0') >= 0) {
            throw new IOException(path + " is not UTF-8; replace it with write_file");
        }
        int at = text.indexOf(old);
        if (at < 0 && old.contains(SecretMask.STARS) && mask.on(text).contains(old)) {
            throw new IOException(
                    "old has " + SecretMask.STARS + ", which stands for a secret; choose a text before or after it");
        }
        if (at < 0) {
            throw new IOException(
                    "old occurs nowhere in the file; " + nearMiss(text, old, arguments.path("new").asText()));
        }
        if (at != text.lastIndexOf(old)) {
            throw new IOException("old occurs more than once, in the lines "
                    + IntStream.iterate(at, found -> found >= 0, found -> text.indexOf(old, found + 1))
                            .limit(MAX_NAMED_LINES)
                            .mapToObj(found -> line(text, found))
                            .distinct()
                            .toList()
                    + "; add the lines around it");
        }
        var _ = write(path, text.replace(old, arguments.path("new").asText().replaceAll("\r?\n", newline))
                .getBytes(StandardCharsets.UTF_8));
        return "Replaced at line " + line(text, at) + ".";
    }

    /** Models often get tabs and indentation wrong. */
    private static String nearMiss(String text, String old, String replacement) {
        int at = Collections.indexOfSubList(squeezed(text), squeezed(old.strip()));
        return at < 0 || old.isBlank()
                ? "read it again" + (!replacement.isBlank() && text.contains(replacement)
                        ? ", because the new text is there already"
                        : "")
                : "the text from line " + (at + 1) + " on differs only in its spaces or tabs";
    }

    private static List<String> squeezed(String text) {
        return text.lines().map(line -> line.replaceAll("\\s+", "")).toList();
    }

    private static long line(String text, int index) {
        return 1 + text.chars().limit(index).filter(character -> character == '\n').count();
    }
}
