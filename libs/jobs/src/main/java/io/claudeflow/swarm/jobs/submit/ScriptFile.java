package io.claudeflow.swarm.jobs.submit;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.TextDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the file of a script. Throws Invalid. */
public final class ScriptFile {
    private static final int MAX_SCRIPT = 256 * 1024;
    /** The programs for files without a first line that names one. */
    private static final Map<String, String> PROGRAMS = Map.of("py", "python3", "js", "node", "rb", "ruby", "pl",
            "perl");
    private static final Pattern MANIFEST = Pattern.compile("(?:\\s|#.*+|---|[{\"])*+(apiVersion|kind)\"?:");

    private ScriptFile() {}

    /** @param file {@code -} for standard input */
    public static String read(Caller caller, String file) {
        return script(file, content(caller, file));
    }

    public static boolean isManifest(String text) {
        return MANIFEST.matcher(text).lookingAt();
    }

    /** Adds a first line for the program that the file's name implies. */
    public static String script(String file, String script) {
        Usage.require(!isManifest(script),
                file + " is a manifest and not a script; use: swarm apply -f " + Phrases.quoted(file));
        var program = script.contains("# /// script") && file.endsWith(".py")
                ? "-S uv run --script"
                : PROGRAMS.get(file.substring(file.lastIndexOf('.') + 1));
        return program == null || script.startsWith("#!") ? script : "#!/usr/bin/env " + program + "\n" + script;
    }

    private static String content(Caller caller, String file) {
        try {
            if (file.equals("-")) {
                return text("standard input", caller.input().readNBytes(MAX_SCRIPT + 1));
            }
            var path = caller.resolve(Path.of(file));
            Usage.require(Files.isRegularFile(path), file + " is not a file (looked for " + path
                    + "); name a script file, or put -- before a command");
            try (var saved = Files.newInputStream(path)) {
                return text(file, saved.readNBytes(MAX_SCRIPT + 1));
            }
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** @param advice what to do if it is too long */
    public static String standardInput(Caller caller, String advice) {
        try {
            return text("standard input", caller.input().readNBytes(MAX_SCRIPT + 1), advice);
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "standard input cannot be read: " + e.getMessage(), e);
        }
    }

    public static String text(String file, byte[] saved) {
        return text(file, saved, "let a short script call it");
    }

    private static String text(String file, byte[] saved, String advice) {
        Usage.require(saved.length <= MAX_SCRIPT, file + " is larger than " + (MAX_SCRIPT >> 10)
                + " KiB, the most that a task may hold; " + advice);
        try {
            return TextDecoder.plain(TextDecoder.read(saved));
        } catch (SwarmException e) {
            throw new SwarmException(ErrorCode.INVALID, file + ": " + e.getMessage(), e);
        }
    }
}
