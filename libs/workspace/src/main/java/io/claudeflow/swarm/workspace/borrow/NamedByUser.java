package io.claudeflow.swarm.workspace.borrow;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.environment.CredentialFiles;
import io.claudeflow.swarm.workspace.environment.FileTrees;
import io.claudeflow.swarm.workspace.environment.SearchPaths;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.secret.Secrets;
import io.claudeflow.swarm.workspace.secret.SourceWords;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** What {@code --borrow-path} and {@code --env} add. The methods throw Invalid for what cannot be borrowed. */
final class NamedByUser {
    /** A longer file is taken for data, in which many values would look like secrets, unless it has the name of a settings file. */
    private static final int MAX_SETTINGS_BYTES = 64 << 10;

    private final Map<String, String> variables = new TreeMap<>();
    private final Map<String, String> secrets = new TreeMap<>();
    private final Set<Path> paths = new TreeSet<>();
    private final Path dataDirectory;

    NamedByUser(UserShell shell, Path directory, Borrowing.Options options) {
        dataDirectory = UserShell.real(options.dataDirectory());
        options.variables().forEach(name -> addVariable(name, shell.variables()));
        for (var given : options.paths()) {
            var absolute = (given.startsWith("~")
                    ? shell.home().resolve(given.getName(0).relativize(given))
                    : directory.resolve(given)).normalize();
            var real = UserShell.real(absolute);
            if (!Files.isRegularFile(real) && !Files.isDirectory(real) || !Files.isReadable(real)) {
                throw invalid("--borrow-path " + given + ": there is no such file or folder that you can read");
            }
            if (shell.home().startsWith(real) || real.startsWith(dataDirectory)
                    || dataDirectory.startsWith(real) && !directory.startsWith(real) || real.equals(Path.of("/tmp"))) {
                throw invalid("--borrow-path " + given
                        + ": it would show your home folder, /tmp or the swarm's data; name a file or folder that the commands need");
            }
            // A link keeps its own place, and has the content of its target there.
            paths.add(UserShell.real(absolute.resolveSibling("")).resolve(FileTrees.name(absolute)));
        }
    }

    private void addVariable(String name, Map<String, String> ofShell) {
        if (!name.matches("[A-Za-z_]\\w*")) {
            // The value may be a secret, and so may a word that is no assignment.
            var meant = name.matches("(?s)[A-Za-z_]\\w{0,40}=[^=].*") ? name.substring(0, name.indexOf('=')) : "NAME";
            throw invalid("--env takes only the name of a variable; run export " + meant
                    + "=VALUE, and then the same command with --env " + meant);
        }
        if (name.matches("PATH|HOME|TMPDIR|PWD|KUBECONFIG|(SWARM|AGENT)_.*")) {
            throw invalid("--env " + name + ": the swarm sets this variable itself");
        }
        var value = ofShell.get(name);
        if (value == null) {
            throw invalid(
                    "--env " + name + ": your terminal has no such variable; set it with: export " + name + "=VALUE");
        }
        variables.put(name, value);
        // The messages of a compiler are of no use without its folders.
        if (!SearchPaths.isList(name) || Secrets.appearIn(value)) {
            Secrets.add(secrets, name, value);
        }
    }

    /** Stops masking the values that are {@link SourceWords}, and returns their names. */
    Set<String> unmaskWordsOf(Map<String, FileVersion> sources) throws IOException {
        var names = SourceWords.among(secrets, sources, Secrets::mayBeSecret);
        secrets.keySet().removeAll(names);
        return names;
    }

    Set<Path> paths() {
        return paths;
    }

    Set<String> variables() {
        return variables.keySet();
    }

    /** The items for one path. A folder that has sources stands for all that is hidden in it. */
    List<Path> expand(Path path, Scope scope, List<Path> hidden) {
        if (path.endsWith(".git") || scope.directory().startsWith(path)) {
            if (!scope.contains(path)) {
                throw invalid("--borrow-path " + path
                        + ": the folders above the inputs can be borrowed only with --input . and by naming the top of the repository");
            }
            return List.of();
        }
        return scope.hasSources(path)
                ? hidden.stream().filter(inner -> inner.startsWith(path)).toList()
                : List.of(path);
    }

    /** Masks the values in a file that look like secrets. A folder and a long file are left to the agent, which searches them like inputs. */
    void mask(Path file) throws IOException {
        var text = UserShell.text(file);
        if (Files.isDirectory(file) || text.contains("\0") || file.toFile()
                .length() > (CredentialFiles.matches(file) ? UserShell.MAX_TEXT_BYTES : MAX_SETTINGS_BYTES)) {
            return;
        }
        var settings = Secrets.assignments(text);
        settings.forEach((name, value) -> {
            if (Secrets.mayBeSecret(name, value)) {
                Secrets.add(secrets, name, value);
            }
        });
        // A file with one word may be a token.
        if (text.contains("PRIVATE KEY-----") || settings.isEmpty() && text.strip().matches("\\S{16,4096}")) {
            Secrets.add(secrets, FileTrees.name(file), text);
        }
    }

    Borrowed.Private values() throws IOException {
        return new Borrowed.Private(variables, secrets, variables.isEmpty() && secrets.isEmpty() ? "" : salt());
    }

    /** It stays the same, so that applying a manifest again does not change its task. */
    private String salt() throws IOException {
        var file = Files.createDirectories(dataDirectory.resolve("borrowed")).resolve("salt");
        if (!Files.exists(file)) {
            var part = Files.writeString(Files.createTempFile(file.resolveSibling(""), "", ".part"),
                    UUID.randomUUID().toString());
            try {
                Files.move(part, file);
            } catch (FileAlreadyExistsException byAnotherCommand) {
                Files.delete(part);
            }
        }
        return Files.readString(file);
    }

    private static SwarmException invalid(String message) {
        return new SwarmException(ErrorCode.INVALID, message);
    }
}
