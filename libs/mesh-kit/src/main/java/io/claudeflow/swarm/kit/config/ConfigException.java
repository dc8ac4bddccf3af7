package io.claudeflow.swarm.kit.config;

import java.util.List;

/** All problems of a configuration. Each message names the variable and what is allowed. The exit code is 2. */
public final class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final List<String> problems;

    public ConfigException(List<String> problems) {
        super(String.join("\n", problems));
        this.problems = List.copyOf(problems);
    }

    public List<String> problems() {
        return problems;
    }
}
