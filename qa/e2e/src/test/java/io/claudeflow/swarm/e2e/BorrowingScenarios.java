package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.call;
import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What docs/environments.md says about borrowing, with the small projects of projects.sh. Only a local swarm borrows. */
abstract class BorrowingScenarios {
    private final FilesSwarm files;
    private final ScriptedProvider provider;

    BorrowingScenarios(FilesSwarm files) {
        this.files = files;
        provider = files.provider;
    }

    /** A user with an empty home folder, in a project of that shape. */
    private static String project(String shape) {
        return """
                . %s/qa/e2e/src/test/resources/projects.sh; unset CARGO_HOME GOPATH GOMODCACHE XDG_CACHE_HOME
                export RUSTUP_HOME=${RUSTUP_HOME:-$HOME/.rustup} HOME=$PWD/home; mkdir home 'my shop'; cd 'my shop'; %s
                """.formatted(LocalSwarm.REPOSITORY, shape);
    }

    @ParameterizedTest
    @CsvSource({"editable, python3, --sandbox", "installed, python3, --no-sandbox", "subfolder, node, --sandbox",
        "built, bash, --sandbox"})
    void aCheckUsesTheInstalledDependenciesAndTheCopysSources(String shape, String program, String sandbox)
            throws IOException {
        Assumptions.assumeTrue(files.prints("command -v " + program).contains(program),
                program + " is not installed");

        try (var packages = new PackageServer(InetAddress.getLoopbackAddress(), files.folder())) {
            files.prints("server=" + packages.url() + "\n" + project(shape)
                    + """
                            try() { swarm task submit --wait --input . %1$s --check "$check" --name %2$s%1$s-$1 -- sed -i "$2" $source; }
                            all() { find "$HOME/.." -printf '%%p %%s %%T@\\n' | sort; }
                            before=$(all); try wrong 's/+ 1/- 1/'; diff <(echo "$before") <(all) && echo untouched
                            sed -i 's/+ 1/- 1/' $source; try right 's/- 1/+ 1/'; swarm task diff %2$s%1$s-right | git apply --numstat | wc -l
                            """
                            .formatted(sandbox, shape),
                    "borrowed: ", "the check passes", "0 of 1 candidates passed", "untouched", "the check fails",
                    "is complete", "\n1\n");
        }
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
        files.prints(project("editable; maven")
                + """
                        mkdir -p ~/.cargo/bin ~/private; touch Cargo.toml package.json; printf '.npmrc\\nnode_modules\\n' >> .gitignore; ln -s ~/private node_modules
                        for file in .env .npmrc .venv/pip.conf ~/{.npmrc,.cargo/bin/.env,private/key,.m2/settings.xml,.cargo/credentials.toml}; do echo "marker-$file" > $file; done
                        echo marker-dependency > "$site/readable"; PATH=$PATH:$PWD:$HOME:$HOME/.cargo/bin
                        fix secrets --tool tasks; rm -r .venv; swarm task submit --wait --from secrets --retries 0
                        """,
                "found: marker-dependency. found: marker-dependency.", ".venv, which is gone");
    }

    @Tag("thorough")
    @Test
    void anActiveEnvironmentAlsoServesPlainDataAndAnOldExtensionIsNamed() {
        files.prints(project("editable") + """
                touch ../data fast.c src/shop/fast.abi3.so; echo '*.so' >> .gitignore; PATH=$PWD/.venv/bin:$PATH
                swarm task submit --wait --input ../data -- python3 -c 'import dep; print("base", dep.BASE)'
                swarm task submit --wait --input . --no-baseline --check run-tests -- sh -c 'echo wrong > fast.c'
                """, "base 41", "fast.abi3.so have used your build");
    }

    @Test
    void aFailingBaselineNamesTheOptionsAndTheirValuesAreMasked() {
        var output = files.prints(
                project("tagged")
                        + """
                                printf '.env\\ndata/\\n' > .gitignore; mkdir data; echo rows > data/rows; echo 'DB_URL=db://shop:marker-file@host' > .env
                                seq -f '# line %g' 9000 >> .env
                                export SHOP_REGION=marker-variable UV_PYTHON_DOWNLOADS=never UV_PUBLISH_TOKEN=marker-token
                                check='. ./.env; cat data/rows; echo "$UV_PYTHON_DOWNLOADS.$UV_PUBLISH_TOKEN"x; echo ${DB_URL:?} ${SHOP_REGION:?}; test -e new'
                                try() { swarm task submit --wait --input . --check "$check" --name "$@" -- sh -c 'touch new; echo $SHOP_REGION'; }
                                try without; try named --borrow-path .env --borrow-path data --env SHOP_REGION
                                k get swarmtask named -o yaml; swarm task logs named; swarm task submit --input . --env NOT_SET -- true
                                """,
                "hidden: .env, data/", "submit the task again with --borrow-path .env --env SHOP_REGION",
                "0 of 1 candidates passed", "borrowed: .env, data, $SHOP_REGION", "not masked: secrets in data;",
                "rows", "never.x", "*** ***",
                "is complete",
                "your terminal has no such variable");
        assertFalse(output.contains("marker-"), output);
    }

    @Test
    void theHistoryHasNoStashNoOtherBranchAndNoSettings() {
        files.prints(project("tagged")
                + """
                        git config user.name t; git config user.email t@t; git config remote.origin.url https://marker-config@host
                        git checkout -qb other; echo marker-branch > f; commit; git checkout -q main
                        echo marker-stash > $source; git stash -q; echo uncommitted >> $source
                        search='echo found: $({ git cat-file --batch-all-objects --batch; grep -rh . .git; } | grep -a -o "marker-[a-z]*" | sort -u).'
                        swarm task submit --wait --sandbox --input . - <<<"$search"'; git diff --quiet && git describe --tags && git rev-list --count HEAD'
                        echo base > .swarmignore; swarm task submit --wait --input . -- git rev-list --count HEAD
                        """,
                "the git history", "found: .", "v1-1-g", "\n2\n",
                "hidden: .git/", "\n1\n");
    }

    @Tag("thorough")
    @Test
    void anEditOutsideTheInputsAndBuildOutputAtAnotherPathGetWarnings() {
        files.prints(project("subfolder")
                + """
                        swarm task submit --wait --input . --name outside -- sh -c 'echo 1 | tee -a ../core/dist/index.js ../core/source.js own'
                        swarm task diff outside | git apply --numstat
                        swarm task submit --wait --confined --sandbox --input . -- sh -c 'ls ..; git rev-list --count HEAD'
                        mkdir ~/../other; cd ~/../other; built
                        swarm task submit --wait --no-sandbox --input . --check true -- true
                        """,
                "changed ../core/source.js outside the inputs", "1\t0\tpackages/app/own", "hidden: ../../",
                "\napp\n1\n",
                "your build is left out, because it names the path of your folder");
    }

    @Tag("thorough")
    @Test
    void aSubmoduleHasItsOwnHistoryAndOldBuildOutputIsNoArtifact() {
        files.prints(project("built")
                + """
                        mkdir part; (cd part; touch f; repository inner); echo old > build/old.txt; repository outer 2>/dev/null
                        export TOKEN=marker-token
                        swarm task submit --wait --sandbox --name parts --input . --artifact 'build/*.txt' --env TOKEN - <<<'
                          git status -s; git -C part log --format=%s; git log --format=%s; touch build/new.txt; ls build; echo $TOKEN > copy'
                        k get swarmtask parts -o 'jsonpath={.status.warnings}'
                        """,
                "\ninner\nouter\nanswer\nnew.txt\nrun\n", "it has written a secret into copy");
    }

    @Tag("thorough")
    @Test
    void aCheckThatDeletesALargeBuildFolderRunsAgainWithACopy() {
        files.prints(project("built")
                + """
                        (cd build && seq 4000 | xargs touch -d '1 hour ago'); touch -d '1 hour ago' build/*
                        swarm task submit --wait --sandbox --name clean --input . --check 'rm -r build && test -e new' -- touch new
                        swarm task logs clean; ls build | wc -l
                        """,
                "is complete", "runs again with copies", "\n4002\n");
    }

    @Tag("thorough")
    @Test
    void thePatchForAFileOfAGitFilterComesWithTheCommandThatAppliesIt() {
        files.prints("""
                git init -q; git config filter.lfs.clean 'tr a-z n-za-m'; git config filter.lfs.smudge 'tr a-z n-za-m'
                echo '*.csv filter=lfs' > .gitattributes; echo wrong > a.csv; commit
                swarm task submit --wait --name filter --input . -- sed -i s/wrong/right/ a.csv
                swarm task diff filter 2> advice > patch; $(sed 's/.*apply it with: //' advice) patch; cat a.csv
                """, "is complete", "\nright\n");
    }
}
