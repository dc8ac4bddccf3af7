package io.claudeflow.swarm.workspace.borrow;

import java.nio.file.Path;
import java.util.Map;

/**
 * The state of the user's shell.
 *
 * @param directory the current folder, absolute
 */
public record ShellState(Path home, Path directory, Map<String, String> variables) {}
