package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.call;
import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What docs/reference/project-dependencies.md says about borrowing, with the small projects of projects.sh. Only a local swarm borrows. */
abstract class BorrowingScenarios {
    private final FilesSwarm files;
    private final ScriptedProvider provider;
    private final Terminal terminal;

    BorrowingScenarios(FilesSwarm files) {
        this.files = files;
        provider = files.provider;
        terminal = files.terminal;
    }

    /**
     * Runs shell code that may call the functions of projects.sh, as a user with an empty home folder. Returns a terminal in the folder where
     * the code has ended, with the variables that those functions set.
     */
    private Terminal project(String shape) {
        var user = terminal
                .with(". %s/qa/e2e/src/test/resources/projects.sh; unset CARGO_HOME GOPATH GOMODCACHE XDG_CACHE_HOME"
                        .formatted(LocalSwarm.REPOSITORY));
        return user.with(user
                .value("""
                        export RUSTUP_HOME=${RUSTUP_HOME:-$HOME/.rustup} HOME=$PWD/home; mkdir home 'my shop'; cd 'my shop'
                        { %s; } >&2
                        for name in RUSTUP_HOME HOME PATH GOPROXY source check site; do [ -z "${!name}" ] || declare -p $name; done
                        printf 'cd %%q' "$PWD"
                        """
                        .formatted(shape)));
    }

    @ParameterizedTest
    @CsvSource({"editable, python3, --sandbox", "installed, python3, --no-sandbox", "subfolder, node, --sandbox",
        "built, bash, --sandbox"})
    void aCheckUsesTheInstalledDependenciesAndTheCopysSources(String shape, String program, String sandbox)
            throws IOException {
        Assumptions.assumeTrue(terminal.run("command -v " + program).content().contains(program),
                program + " is not installed");

        try (var packages = new PackageServer(files.address, files.folder())) {
            var project = project("server=" + packages.url() + "; " + shape);
            var name = shape + sandbox;
            var submit = "swarm task submit --wait --input . " + sandbox + " --check \"$check\" --name " + name;

            var before = allFilesWithSizeAndTime();
            project.run(submit + "-wrong -- sed -i 's/+ 1/- 1/' $source")
                    .says("borrowed: ", "the check passes", "0 of 1 candidates passed");
            assertEquals(before, allFilesWithSizeAndTime(), "the task changes neither the project nor the home folder");

            project.ok("sed -i 's/+ 1/- 1/' $source");
            project.run(submit + "-right -- sed -i 's/- 1/+ 1/' $source").says("the check fails", "is complete");
            var changes = project.stdout("swarm task diff " + name + "-right | git apply --numstat");
            assertEquals(1, changes.lines().size(), () -> "the patch changes only the source file, in " + changes);
        }
    }

    private List<String> allFilesWithSizeAndTime() {
        return terminal.stdout("find . -printf '%p %s %T@\\n' | sort").lines();
    }

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource({"editable, python3, --no-sandbox", "poetry, python3, --sandbox", "workspace, node, --no-sandbox",
        "maven, mvn, --sandbox", "golang, go, --sandbox", "rust, cargo, --sandbox", "workspace, node, --sandbox",
        "installed, python3, --sandbox", "poetry, python3, --no-sandbox", "maven, mvn, --no-sandbox",
        "golang, go, --no-sandbox", "rust, cargo, --no-sandbox", "subfolder, node, --no-sandbox",
        "tagged, git, --sandbox",
        "tagged, git, --no-sandbox", "shims, bash, --sandbox", "shims, bash, --no-sandbox"})
    void soDoTheChecksOfOtherStacks(String shape, String program, String sandbox) throws IOException {
        aCheckUsesTheInstalledDependenciesAndTheCopysSources(shape, program, sandbox);
    }

    @Test
    void borrowingShowsNoCredentialsAndSaysWhenItsFolderIsGone() {
        var search = "echo found: $(grep -Rhs --exclude-dir=.rustup marker- " + files.folder() + " . ~ | sort -u).";
        provider.model = turn -> turn.outputs().isEmpty()
                ? shell(search)
                : turn.outputs().size() == 1 && !turn.prompt().startsWith("Child")
                        ? call("run_tasks", Map.of("tasks", List.of(Map.of("task", "Child"))))
                        : "SAY " + String.join(" ", turn.outputs());
        var project = project("editable; maven").with("PATH=$PATH:$PWD:$HOME:$HOME/.cargo/bin");
        project.ok(
                """
                        mkdir -p ~/.cargo/bin ~/private; touch Cargo.toml package.json; printf '.npmrc\\nnode_modules\\n' >> .gitignore; ln -s ~/private node_modules
                        for file in .env .npmrc .venv/pip.conf ~/{.npmrc,.cargo/bin/.env,private/key,.m2/settings.xml,.cargo/credentials.toml}; do echo "marker-$file" > $file; done
                        echo marker-dependency > "$site/readable"
                        """);

        // The model searches for the markers, and so does the task to which it delegates.
        var onlyTheDependency = "found: marker-dependency.";
        project.run("fix secrets --tool tasks").says(onlyTheDependency + " " + onlyTheDependency);

        project.ok("rm -r .venv");
        project.run("swarm task submit --wait --from secrets --retries 0").says(".venv, which is gone");
    }

    @Tag("thorough")
    @Test
    void anActiveEnvironmentAlsoServesPlainDataAndAnOldExtensionIsNamed() {
        var project = project("editable").with("PATH=$PWD/.venv/bin:$PATH");
        project.ok("touch ../data fast.c src/shop/fast.abi3.so; echo '*.so' >> .gitignore");
        project.run("swarm task submit --wait --input ../data -- python3 -c 'import dep; print(\"base\", dep.BASE)'")
                .says("base 41");
        project.run("swarm task submit --wait --input . --no-baseline --check run-tests -- sh -c 'echo wrong > fast.c'")
                .says("fast.abi3.so have used your build");
    }

    @Test
    void aFailingBaselineNamesTheOptionsAndTheirValuesAreMasked() {
        var project = project("tagged")
                .with("""
                        export SHOP_REGION=marker-variable UV_PYTHON_DOWNLOADS=never UV_PUBLISH_TOKEN=marker-token
                        check='. ./.env; cat data/rows; echo "$UV_PYTHON_DOWNLOADS.$UV_PUBLISH_TOKEN"x; echo ${DB_URL:?} ${SHOP_REGION:?}; test -e new'
                        try() { swarm task submit --wait --input . --check "$check" --name "$@" -- sh -c 'touch new; echo $SHOP_REGION'; }
                        """);
        project.ok(
                """
                        printf '.env\\ndata/\\n' > .gitignore; mkdir data; echo rows > data/rows; echo 'DB_URL=db://shop:marker-file@host' > .env
                        seq -f '# line %g' 9000 >> .env
                        """);

        project.run("try without")
                .says("hidden: .env, data/", "submit the task again with --borrow-path .env --env SHOP_REGION",
                        "0 of 1 candidates passed");
        // The check prints the borrowed folder, the setting of uv without uv's token, and the two masked values.
        project.run("try named --borrow-path .env --borrow-path data --env SHOP_REGION")
                .says("borrowed: .env, data, $SHOP_REGION", "rows", "never.x",
                        "*** ***", "is complete");
        project.run("swarm task submit --input . --env NOT_SET -- true").says("your terminal has no such variable");

        project.ok("k get swarmtask named -o yaml").doesNotSay("marker-");
        project.ok("swarm task logs named").doesNotSay("marker-");
        project.hasNeverPrinted("marker-");
    }

    @Test
    void theHistoryHasNoStashNoOtherBranchAndNoSettings() {
        var project = project("tagged");
        project.ok(
                """
                        git config user.name t; git config user.email t@t; git config remote.origin.url https://marker-config@host
                        git checkout -qb other; echo marker-branch > f; commit; git checkout -q main
                        echo marker-stash > $source; git stash -q; echo uncommitted >> $source
                        """);

        project.run(
                """
                        swarm task submit --wait --sandbox --input . - > ../result <<'END'
                        echo markers: $({ git cat-file --batch-all-objects --batch; grep -rh . .git; } | grep -a -o "marker-[a-z]*" | sort -u)
                        git diff --quiet && echo the tree is clean
                        echo version: $(git describe --tags)
                        echo commits: $(git rev-list --count HEAD)
                        END
                        """)
                .says("the git history");
        assertLinesMatch(List.of("markers:", "the tree is clean", "version: v1-1-g.*", "commits: 2"),
                project.file("../result").lines().toList(), "what the task finds in its repository");

        // The history has a file that the task must not get, so the task has only the commit of its inputs.
        project.ok("echo base > .swarmignore");
        project.run("swarm task submit --wait --input . -- sh -c 'echo commits: $(git rev-list --count HEAD)'")
                .says("hidden: .git/", "commits: 1\n");
    }

    @Tag("thorough")
    @Test
    void anEditOutsideTheInputsAndBuildOutputAtAnotherPathGetWarnings() {
        var project = project("subfolder");
        project.run(
                "swarm task submit --wait --input . --name outside -- sh -c 'echo 1 | tee -a ../core/dist/index.js ../core/source.js own'")
                .says("changed ../core/source.js outside the inputs");
        assertEquals(List.of("1\t0\tpackages/app/own"),
                project.stdout("swarm task diff outside | git apply --numstat").lines(),
                "the patch has only the line that was added inside the inputs");

        project.run(
                "swarm task submit --wait --confined --sandbox --input . -- sh -c 'echo packages: $(ls ..); echo commits: $(git rev-list --count HEAD)'")
                .says("hidden: ../../", "packages: app\n", "commits: 1\n");

        var other = project.in(files.folder().resolve("other").toString());
        other.ok("built");
        other.run("swarm task submit --wait --no-sandbox --input . --check true -- true")
                .says("your build is left out, because it names the path of your folder");
    }

    @Tag("thorough")
    @Test
    void aSubmoduleHasItsOwnHistoryAndOldBuildOutputIsNoArtifact() {
        var project = project("built");
        project.ok("mkdir part; (cd part; touch f; repository inner); echo old > build/old.txt; repository outer");

        var result = project
                .stdout("""
                        TOKEN=marker-token swarm task submit --wait --sandbox --name parts --input . --artifact 'build/*.txt' --env TOKEN - <<'END'
                        echo changes: $(git status -s)
                        echo history of the submodule: $(git -C part log --format=%s)
                        echo history: $(git log --format=%s)
                        touch build/new.txt; echo build: $(ls build)
                        echo $TOKEN > copy
                        END
                        """);

        assertEquals(
                List.of("changes:", "history of the submodule: inner", "history: outer", "build: answer new.txt run"),
                result.lines(), "what the task finds in its folder");
        project.stdout("k get swarmtask parts -o 'jsonpath={.status.warnings}'")
                .says("it has written a secret into copy");
    }

    @Tag("thorough")
    @Test
    void aCheckThatDeletesALargeBuildFolderRunsAgainWithACopy() {
        var project = project("built");
        project.ok("(cd build && seq 4000 | xargs touch -d '1 hour ago'); touch -d '1 hour ago' build/*");

        project.run(
                "swarm task submit --wait --sandbox --name clean --input . --check 'rm -r build && test -e new' -- touch new")
                .says("is complete");

        project.run("swarm task logs clean").says("runs again with copies");
        assertEquals(2 + 4000, project.stdout("ls build").lines().size(), "the user's build folder keeps all files");
    }

    @Tag("thorough")
    @Test
    void thePatchForAFileOfAGitFilterComesWithTheCommandThatAppliesIt() {
        terminal.ok("""
                git init -q; git config filter.lfs.clean 'tr a-z n-za-m'; git config filter.lfs.smudge 'tr a-z n-za-m'
                echo '*.csv filter=lfs' > .gitattributes; echo wrong > a.csv; commit
                """);
        terminal.run("swarm task submit --wait --name filter --input . -- sed -i s/wrong/right/ a.csv")
                .says("is complete");

        var advice = terminal.ok("swarm task diff filter > patch").says("apply it with: ");
        terminal.ok(advice.content().replaceFirst("(?s).*apply it with: ", "").strip() + " patch");

        assertEquals("right\n", terminal.file("a.csv"), "the advised command applies the patch");
    }

    @Test
    void aFileOnASearchPathIsNamedWithTheOptionsThatAddIt() {
        var project = project("mkdir ~/lib; touch ~/lib/tax.py; echo 'import tax' > cart.py")
                .with("export PYTHONPATH=$HOME/lib");
        var fix = "swarm task submit --wait --sandbox --input . --candidates 1 --check 'python3 -B cart.py' %s -- touch new";
        var options = "--env PYTHONPATH --borrow-path " + project.value("echo ~/lib");

        project.run(fix.formatted("")).says("the failing check lacks tax", options);
        project.ok(fix.formatted(options)).doesNotSay("lacks tax");
    }
}
