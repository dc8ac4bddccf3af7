package io.claudeflow.swarm.forges.adapter;

import io.claudeflow.swarm.forges.Branches.Hooks;
import io.claudeflow.swarm.forges.ForgeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jgit.lib.FileMode;
import org.jspecify.annotations.Nullable;

/** Finds the hooks that a project has its developers run for each commit. */
record GitHooks(EditedTree tree, GitAttributes.Server server) {
    /** A project of a monorepo may have hooks of its own, so this many folders above the changed files are searched. */
    private static final int MAX_FOLDERS = 100;
    private static final List<Tool> TOOLS = List.of(
            new Tool("pre-commit", "pre-commit run --all-files", ".pre-commit-config.yaml .pre-commit-config.yml"),
            new Tool("prek", "prek run --all-files", "prek.toml"),
            new Tool("lefthook", "lefthook run pre-commit --all-files",
                    Stream.of("lefthook", ".lefthook", ".config/lefthook")
                            .flatMap(name -> Stream.of(".yml", ".yaml", ".toml", ".json", ".jsonc").map(name::concat))
                            .collect(Collectors.joining(" "))),
            new Tool("overcommit", "overcommit --run", ".overcommit.yml"),
            new Tool("hk", "hk check --all", "hk.pkl .config/hk.pkl"),
            new Tool("grumphp", "vendor/bin/grumphp run", "grumphp.yml grumphp.yaml grumphp.yml.dist"),
            new Tool("captainhook", "", "captainhook.json"),
            new Tool("rusty-hook", "", ".rusty-hook.toml rusty-hook.toml"),
            new Tool("husky", "", ".huskyrc .huskyrc.json .huskyrc.js .huskyrc.yml husky.config.js"),
            new Tool("simple-git-hooks", "",
                    ".simple-git-hooks.json .simple-git-hooks.js .simple-git-hooks.cjs .simple-git-hooks.mjs"
                            + " simple-git-hooks.json simple-git-hooks.js simple-git-hooks.cjs simple-git-hooks.mjs"));
    private static final List<String> SCRIPT_FOLDERS = List.of(".husky", ".githooks", "githooks", ".git-hooks",
            "git-hooks", ".hooks", ".cargo-husky/hooks", ".vite-hooks");
    private static final List<String> SCRIPTS = List.of("pre-commit", "pre-push", "commit-msg");
    /** The fields of package.json in which tools keep their hooks. */
    private static final List<String> PACKAGE_FIELDS = List.of("husky", "simple-git-hooks", "gitHooks", "pre-commit");

    /** @param files separated by spaces */
    private record Tool(String name, String command, String files) {}

    /** Those at the top come first. */
    List<Hooks> above(Collection<String> changedPaths) throws IOException {
        var folders = new TreeSet<>(Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder()));
        folders.add("");
        for (var path : changedPaths) {
            for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
                folders.add(path.substring(0, slash + 1));
            }
        }
        var found = new ArrayList<Hooks>();
        for (var folder : folders.stream().limit(MAX_FOLDERS).toList()) {
            for (var tool : TOOLS) {
                first(folder, List.of(tool.files().split(" ", -1))).ifPresent(
                        file -> found.add(new Hooks(tool.name(), file, folder.isEmpty() ? tool.command() : "")));
            }
            for (var scripts : SCRIPT_FOLDERS) {
                first(folder + scripts + "/", SCRIPTS)
                        .ifPresent(file -> found.add(new Hooks(file, file, command(file))));
            }
        }
        var manifest = file("package.json");
        if (manifest != null && manifest.is(FileMode.REGULAR_FILE)) {
            var json = Reply.parse(server.content(manifest.id()));
            PACKAGE_FIELDS.stream()
                    .filter(json::has)
                    .forEach(field -> found.add(new Hooks(field, "package.json", "")));
        }
        return List.copyOf(found);
    }

    /** Husky runs its scripts with sh, so they need not be executable. The other hooks expect arguments from git. */
    private static String command(String script) {
        return script.matches("[\\w.-]+/pre-commit") ? (script.startsWith(".husky/") ? "sh -e " : "./") + script : "";
    }

    private Optional<String> first(String folder, List<String> names) throws IOException {
        for (var name : names) {
            if (file(folder + name) != null) {
                return Optional.of(folder + name);
            }
        }
        return Optional.empty();
    }

    private EditedTree.@Nullable Version file(String path) throws IOException {
        try {
            return tree.find(path);
        } catch (ForgeException inSubmodule) {
            return null;
        }
    }
}
