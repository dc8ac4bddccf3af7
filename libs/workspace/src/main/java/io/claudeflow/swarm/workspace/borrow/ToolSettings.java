package io.claudeflow.swarm.workspace.borrow;

import io.claudeflow.swarm.workspace.secret.Secrets;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides which of the terminal's environment variables a step gets even if the user has not named them. This class has no side effects. */
final class ToolSettings {
    private static final Pattern SETTING = Pattern.compile(String.join("|",
            "(UV|PIP|POETRY|PDM|HATCH|PYTEST|CARGO|CGO|CMAKE|CTEST|COREPACK|YARN|BUNDLE|MISE|DOTNET)_\\w+",
            "(?i:p?npm_config_\\w+)",
            "GO(FLAGS|PROXY|PRIVATE|NOPROXY|SUMDB|NOSUMDB|INSECURE|TOOLCHAIN|EXPERIMENT|DEBUG|WORK|OS|ARCH|AMD64|MAXPROCS|111MODULE)",
            "RUST(FLAGS|DOCFLAGS|_BACKTRACE|_MIN_STACK|UP_TOOLCHAIN|UP_AUTO_INSTALL)",
            "(PYENV|RBENV|NODENV|ASDF_\\w+)_VERSION", "PYTHON(PATH|WARNINGS|HASHSEED|UTF8|UNBUFFERED)",
            "NODE_(OPTIONS|ENV)", "CC|CXX|(C|CXX|CPP|LD|MAKE)FLAGS|TZ",
            "\\w*TELEMETRY_(DISABLED?|OPTOUT)|\\w*(DISABLE|NO)_(TELEMETRY|ANALYTICS)|DO_NOT_TRACK|\\w+_OFFLINE"));
    /** These variables are not passed on, because they describe the user's folders or the command that has started this process. */
    private static final Pattern EXCLUDED = Pattern.compile(
            "(?i)\\w+_(HOME|DIR|CACHE|PREFIX|FOLDER|ENVIRONMENT|USER_AGENT|EXECPATH)|CARGO_(PKG|MANIFEST)_\\w+|PYTEST_(CURRENT_TEST|VERSION|XDIST_WORKER\\w*)|MISE_(SHELL|TASK_\\w+)|UV_RUN_\\w+");
    /** Every terminal has these variables. If the output of a check mentions one of them, that does not show that the check needs it. */
    private static final Pattern ORDINARY = Pattern.compile(
            "_\\w*|PATH|HOME|USER|LOGNAME|NAME|SHELL|SHLVL|(OLD)?PWD|TERM\\w*|TMPDIR|LANG\\w*|LC_\\w+|EDITOR|PAGER|HOSTNAME|KUBECONFIG|CI|(SWARM|XDG)_\\w+|.*\\W.*");
    private static final Pattern PATH_IN_VALUE = Pattern.compile("(?<=^|[\\s:=,]|-[IL]|file://)(~|/(?!/))[^\\s:,]*");

    private ToolSettings() {}

    /**
     * Whether a step gets this variable.
     *
     * @param inProject tests whether a path is available to a step, in addition to the system folders
     */
    static boolean passes(String name, String value, Predicate<Path> inProject) {
        return SETTING.matcher(name).matches() && !EXCLUDED.matcher(name).matches()
                && !Secrets.mayBeSecret(name, value)
                && PATH_IN_VALUE.matcher(value)
                        .results()
                        .map(MatchResult::group)
                        .map(Path::of)
                        .allMatch(path -> inProject.test(path)
                                || Stream.of("/usr", "/bin", "/opt", "/etc", "/nix").anyMatch(path::startsWith));
    }

    static boolean isOrdinary(String name) {
        return ORDINARY.matcher(name).matches();
    }
}
