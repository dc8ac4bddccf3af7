package io.claudeflow.swarm.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.environment.Borrowed.Item;
import io.claudeflow.swarm.workspace.environment.Borrowed.Kind;
import io.claudeflow.swarm.workspace.environment.BorrowedFiles;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.environment.StepView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs commands in the real bubblewrap, behind a script that refuses one way to get overlays. */
@SuppressWarnings("NullAway") // Each test begins its own step, with a list that has only the parts it needs.
class BorrowedSandboxTest {
    private static final String PATH = "/usr/local/bin:/usr/bin:/bin";
    private static final String USER = """
            mkdir -p home/work/shop/build/inner home/.cache/tool/etc data; cd home; echo marker > private; echo tool > .cache/tool/file
            cd work/shop/build; echo marker > inner/.env; echo right > program; seq 3500 | xargs touch; find . | xargs touch -d '1 hour ago'
            """;

    @TempDir
    Path machine;
    private StepFolder folder;
    private BorrowedFiles files;
    private StepSandbox stepSandbox;
    private Isolation isolation;

    private String run(List<String> command) throws IOException {
        var process = new ProcessBuilder(command).directory(machine.toFile()).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.onExit().join();
        return output.strip();
    }

    private String outside(String script) throws IOException {
        return run(List.of("bash", "-c", script));
    }

    private String inside(String script) throws IOException {
        return run(isolation.wrap(List.of("bash", "-c", "HOME=" + machine + "/home; " + script), folder.work(),
                folder.root()));
    }

    private StepView.Mode begin(String refused) throws IOException {
        assumeTrue(outside("bwrap --unshare-pid --ro-bind / / --proc /proc echo works").equals("works"),
                "bubblewrap does not work here");
        outside(USER + "cd " + machine
                + "; mkdir bin; printf '#!/bin/bash\\n[[ ! \" $* \" =~ \" \"(%s)\" \" ]] && exec %s \"$@\"' '" + refused
                + "' $(type -p bwrap) > bin/bwrap; printf '#!/bin/false' > bin/unshare; chmod +x bin/*");
        var home = machine.resolve("home");
        var project = home.resolve("work/shop");
        var root = machine.resolve("data/step");
        var layout = new Layout(home.toString(), project.toString(), "home/work/shop");
        folder = new StepFolder(root, "marker", root, Files.createDirectories(root.resolve(layout.work())));
        Files.writeString(folder.script(), "");
        var items = List.of(new Item(Kind.BUILD_OUTPUT, project + "/build", "home/work/shop/build"),
                new Item(Kind.TOOL, home + "/.cache/tool", "home/.cache/tool"));
        var list = new Borrowed(Borrowed.FORMAT, Map.of(project.toString(), layout.work()), layout, new Borrowed.Part(),
                null,
                new Borrowed.Part(List.of(), Map.of(), List.of(), items), null, null, null, null, null, null);
        var sandbox = new Sandbox(new SandboxConfig(machine.resolve("data"), machine + "/bin:" + PATH, Volumes.none(),
                List.of(home, machine.resolve("data")), machine.resolve("data"),
                machine.resolve("data/authorities.pem"), null));
        var view = new StepView(root, list, layout, sandbox.mode(list, layout, folder));
        files = new BorrowedFiles(root, view, list.projects(), true, folder.beforeSources());
        files.add(items, _ -> false);
        stepSandbox = sandbox.of(folder, new HashMap<>(Map.of("PATH", PATH)), view, 1_025);
        isolation = stepSandbox.with(Network.CLOSED);
        return view.mode();
    }

    private void beginWithOverlays() throws IOException {
        assumeTrue(begin("nothing") == StepView.Mode.OVERLAYS, "this machine has no overlays");
    }

    @AfterEach
    void removeTheStep() throws IOException {
        if (stepSandbox != null) {
            stepSandbox.close();
        }
        if (folder != null) {
            folder.remove();
            assertEquals("", outside("ls data"));
        }
    }

    @ParameterizedTest
    @CsvSource({"--overlay, OVERLAYS", "--cap-add, OVERLAYS", "--overlay|--cap-add, OWN_PATH"})
    void eachWayShowsTheProjectAtItsOwnPathAndThrowsChangesAway(String refused, StepView.Mode expected)
            throws IOException {
        assumeTrue(!refused.equals("--cap-add") || outside("bwrap --help").contains("--overlay"),
                "bubblewrap has no --overlay");
        var mode = begin(refused);
        assumeTrue(mode == expected || outside(
                "mkdir -p t/{l,u,w}; cd t; unshare -Urm mount -t overlay -o userxattr,lowerdir=l,upperdir=u,workdir=w o l")
                .isEmpty(),
                "this machine has no overlays");
        assertEquals(expected, mode);
        assertEquals(machine + "/home/work/shop\nright\ntool",
                inside("pwd; cat build/program ~/.cache/tool/file; grep 2>/dev/null -rh marker " + machine));
        inside("echo wrong | tee build/program ~/.cache/tool/file; rm build/inner/.env; echo new > source");
        assertEquals("wrong\n" + outside("id -u"),
                inside("cat build/program; id -u; grep 2>/dev/null -rh marker " + machine));
        assertEquals("right\ntool\nnew",
                outside("cat home/work/shop/build/program home/.cache/tool/file data/step/home/work/shop/source"));
    }

    @Test
    void aCommandCannotLeaveALinkThatLeadsTheAgentOrTheNextSandboxToTheUsersFiles() throws IOException {
        beginWithOverlays();
        inside("mv ~/work ~/moved; mv " + folder.home() + " " + folder.root()
                + "/moved; mv ~/.cache ~/old; ln -s /oldroot" + machine
                + "/home/work ~/.cache");
        assertEquals(folder.work(), folder.work().toRealPath());
        assertEquals("tool", inside("cat ~/.cache/tool/file"));
        assertEquals("shop", outside("ls home/work"));
    }

    @Test
    void aBuildInTheUsersFolderIsNoticedAndItsCopyIsOlderThanTheSources() throws IOException {
        beginWithOverlays();
        assertFalse(files.changedBelowOverlays());
        outside("touch -d '2 seconds ago' data/step/home/work/shop/source; echo newer > home/work/shop/build/program");
        assertTrue(files.changedBelowOverlays());
        files.useCopies();
        assertEquals("newer\nremoved", inside(
                "test source -nt build/program && cat build/program build/inner/.env; rm -r build && echo removed"));
    }
}
