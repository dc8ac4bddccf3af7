package io.claudeflow.swarm.cli.task.submit;

import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The option {@code --model}. It passes each value on at once, because the further options of a job's model belong to the model before them. */
public final class ModelNameOption {
    private final Consumer<List<String>> receiver;

    /** @param receiver gets all names so far, after each name */
    public ModelNameOption(Consumer<List<String>> receiver) {
        this.receiver = receiver;
    }

    @Option(names = "--model", paramLabel = "PROVIDER/MODEL", description = "Use this model, and connect it if the swarm lacks it. May be repeated, the cheapest first. With --endpoint, give only its name. Default: the swarm's.")
    void names(List<String> all) {
        receiver.accept(List.copyOf(all));
    }
}
