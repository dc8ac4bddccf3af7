package io.claudeflow.swarm.cli.options;

import io.claudeflow.swarm.client.kube.KubeApi;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects the tasks of one person. */
public final class PersonOptions {
    @Option(names = "--by", paramLabel = "PERSON", description = "Only the tasks that this person has submitted; 'me' is you.")
    @Nullable
    public String name;

    /** Null: the tasks of all people. */
    @Nullable
    public String of(KubeApi api) {
        return "me".equals(name) ? api.person() : name;
    }
}
