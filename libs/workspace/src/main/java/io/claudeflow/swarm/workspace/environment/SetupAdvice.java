package io.claudeflow.swarm.workspace.environment;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Suggests the set-up that fits a project's lock file. Pure. */
public final class SetupAdvice {
    private static final Pattern MISSING = Pattern.compile(
            "No module named|Cannot find (module|package)|(?m:: (command )?not found$)|Failed to spawn|Command not found|Could not resolve dependencies|no matching package named");
    private static final String PIP = "python3 -m venv .venv; . .venv/bin/activate; pip install ";
    private static final List<Map.Entry<String, String>> BY_FILE = List.of(
            Map.entry("uv.lock", "uv sync --all-extras; . .venv/bin/activate"),
            Map.entry("poetry.lock", "poetry install"),
            Map.entry("pnpm-lock.yaml", "pnpm install"), Map.entry("yarn.lock", "yarn install"),
            Map.entry("package-lock.json", "npm ci"),
            Map.entry("requirements.txt", PIP + "-r requirements.txt"),
            Map.entry("pyproject.toml", PIP + "-e . pytest"), Map.entry("setup.py", PIP + "-e . pytest"),
            Map.entry("package.json", "npm install"), Map.entry("go.mod", "go mod download"),
            Map.entry("Cargo.toml", "cargo fetch"), Map.entry("pom.xml", "mvn dependency:go-offline"));

    private SetupAdvice() {}

    public static boolean lacksDependency(String output) {
        return MISSING.matcher(output).find();
    }

    /** The option for the command line. */
    public static String option(Set<String> files) {
        return "--setup " + BY_FILE.stream()
                .filter(row -> files.contains(row.getKey()))
                .map(row -> "'" + row.getValue() + "'")
                .findFirst()
                .orElse("SCRIPT");
    }
}
