package io.claudeflow.swarm.cli.task.input;

import io.claudeflow.swarm.jobs.submit.InputRequest;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for the inputs of a task, and for what the task borrows. */
public final class InputOptions {
    @Option(names = "--input", paramLabel = "PATH", description = "A file or folder for the working directory of every step; may be repeated. The rules of .gitignore and .swarmignore apply.")
    private List<Path> paths = List.of();
    @Mixin
    private BorrowOptions borrowed = new BorrowOptions();
    @Option(names = "--confined", hidden = true, description = "Borrow nothing from above the current folder unless it is named.")
    private boolean confined;

    public InputRequest.Builder request() {
        var request = new InputRequest.Builder();
        request.paths = paths;
        request.borrow = borrowed.borrow;
        request.borrowPaths = borrowed.named.paths;
        request.variables = borrowed.named.variables;
        request.confined = confined;
        return request;
    }
}
