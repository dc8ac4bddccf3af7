package io.claudeflow.swarm.cli.options;

/** The output formats of a command that prints for people or for programs, spelled as on the command line. */
public enum TextOrJson {
    text,
    json
}
