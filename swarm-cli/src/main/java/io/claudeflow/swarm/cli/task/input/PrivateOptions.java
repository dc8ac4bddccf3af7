package io.claudeflow.swarm.cli.task.input;

import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** The options with which the owner of a local swarm lets a task borrow what is private by default. */
public final class PrivateOptions {
    @Option(names = "--borrow-path", paramLabel = "PATH", description = "On a local swarm, also borrow this file or folder, such as an ignored .env; may be repeated. Commands get a copy.")
    public List<Path> paths = List.of();

    @Option(names = "--env", paramLabel = "NAME", description = "On a local swarm, give commands this variable of your terminal; may be repeated. Its value is not stored in the task. Secrets are masked.")
    public List<String> variables = List.of();
}
