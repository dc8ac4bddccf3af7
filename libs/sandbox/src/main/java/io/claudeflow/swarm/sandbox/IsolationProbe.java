package io.claudeflow.swarm.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out once per agent how scripts can see volumes at their absolute paths: with bubblewrap, else with unshare. Each is tried with the
 * agent's own volumes, since an installed program may still lack permission. Blocking, a fraction of a second.
 */
public final class IsolationProbe {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    /** mount and pivot_root may be in folders that are not on an ordinary user's PATH. */
    private static final String SYSTEM_PATH = ":/usr/bin:/bin:/usr/sbin:/sbin";
    private static final Path SELF = Path.of("/proc/self");

    private final SandboxConfig config;
    private final Path folder;
    private final List<String> problems = new ArrayList<>();

    /** @param folder a folder of the agent below the workspace */
    public IsolationProbe(SandboxConfig config, Path folder) {
        this.config = config;
        this.folder = folder;
    }

    /**
     * The result of the probe.
     *
     * @param outgoing empty, or a line for the start of each step's log that explains why there is no isolation and how to get it
     */
    public record Found(Isolation isolation, String outgoing) {}

    public Found find() {
        if (!config.volumes().elsewhere()) {
            return new Found(Isolation.NONE, "");
        }
        if (!System.getProperty("os.name", "").toLowerCase(Locale.ROOT).contains("linux")) {
            problems.add("only Linux has mount namespaces");
        } else {
            var first = working().findFirst();
            if (first.isPresent()) {
                return new Found(first.get(), "");
            }
        }
        return new Found(Isolation.NONE, "volumes are below $SWARM_MOUNT_ROOT (" + config.volumes().root()
                + "), not at their own paths: install bubblewrap, or allow user namespaces ("
                + String.join("; ", problems) + ")");
    }

    /** All isolations that work, the preferred one first; each is tried lazily. */
    public Stream<Isolation> working() {
        return candidates().stream().filter(this::works);
    }

    private List<Isolation> candidates() {
        var path = config.path() + SYSTEM_PATH;
        var candidates = new ArrayList<Isolation>();
        var bash = Executables.find("bash", path);
        var bwrap = Executables.find("bwrap", path);
        var env = Executables.find("env", path);
        long uid = id("unix:uid");
        if (bash.isPresent() && bwrap.isPresent() && env.isPresent()) {
            candidates.add(new Bubblewrap(config.volumes(), bwrap.get(), bash.get(), env.get(), uid == 0));
        }
        var missing = Unshare.PROGRAMS.stream().filter(name -> Executables.find(name, path).isEmpty()).toList();
        if (!missing.isEmpty()) {
            problems.add("missing on the PATH: " + String.join(", ", missing));
            return candidates;
        }
        var programs = new HashMap<String, Path>();
        Unshare.PROGRAMS.forEach(name -> Executables.find(name, path).ifPresent(found -> programs.put(name, found)));
        var users = uid == 0
                ? List.of(new Unshare.User.Root(), new Unshare.User.BecomesRoot())
                : List.of(new Unshare.User.Kept(uid, id("unix:gid")), new Unshare.User.BecomesRoot());
        users.forEach(user -> candidates
                .add(new Unshare(config.volumes(), Map.copyOf(programs), folder.resolve("root"), user)));
        return candidates;
    }

    private long id(String attribute) {
        try {
            return ((Number) Files.getAttribute(SELF, attribute)).longValue();
        } catch (IOException | UnsupportedOperationException e) {
            return -1;
        }
    }

    private boolean works(Isolation isolation) {
        var name = isolation instanceof Bubblewrap ? "bwrap" : "unshare";
        try {
            var test = new ArrayList<>(
                    List.of("bash", "-p", "-c", "for volume; do cd \"$volume\" || exit 1; done", "bash"));
            config.volumes().paths().forEach(volume -> test.add(volume.toString()));
            var problem = failure(isolation.wrap(test, folder, folder), config.path(), LIMIT);
            problem.ifPresent(problems::add);
            return problem.isEmpty();
        } catch (IOException e) {
            problems.add(name + ": " + e.getMessage());
            return false;
        }
    }

    /** Runs a command, and returns its last line if it fails. */
    static Optional<String> failure(List<String> command, String path, Duration limit) throws IOException {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", path + SYSTEM_PATH);
        builder.environment().put("LC_ALL", "C");
        var process = builder.start();
        process.getOutputStream().close();
        try {
            if (!process.waitFor(limit)) {
                process.destroyForcibly();
                return Optional.of("a test command did not end within " + limit.toSeconds() + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        return Optional.of(said.isEmpty() ? "exit code " + process.exitValue() : said.lines().toList().getLast())
                .filter(_ -> process.exitValue() != 0);
    }
}
