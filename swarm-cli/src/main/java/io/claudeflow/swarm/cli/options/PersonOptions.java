package io.claudeflow.swarm.cli.command;

import io.claudeflow.swarm.cli.adapter.kube.KubeApi;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects the tasks of one person. */
final class PersonOptions {
    @Option(names = "--by", paramLabel = "PERSON", description = "Only the tasks that this person has submitted; 'me' is you.")
    @Nullable
    String name;

    /** Null: the tasks of all people. */
    @Nullable
    String of(KubeApi api) {
        return "me".equals(name) ? api.person() : name;
    }
}
