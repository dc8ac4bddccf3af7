package io.claudeflow.swarm.workspace.borrow;

import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.environment.Borrowed.Item;
import io.claudeflow.swarm.workspace.environment.Borrowed.Kind;
import io.claudeflow.swarm.workspace.input.InputFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A home folder with the project {@code ~/shop}, and a shell from which it is submitted. */
@SuppressWarnings("NullAway.Init") // The folders are made before each test.
abstract class OnUsersMachine {
    final Map<String, String> variables = new HashMap<>();
    final List<Path> namedPaths = new ArrayList<>();
    final List<String> namedVariables = new ArrayList<>();
    boolean confined;
    Path machine;
    Path home;
    Path shop;

    @BeforeEach
    void createFolders(@TempDir Path folder) throws IOException {
        machine = folder.toRealPath();
        home = machine.resolve("home");
        shop = home.resolve("shop");
        write("cart.txt", "a source");
    }

    /** The path is relative to the project. */
    Path write(String path, String text) throws IOException {
        var file = shop.resolve(path).normalize();
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    /** Creates a file, and lets git ignore the first name of its path. */
    Path writeIgnored(String path, String text) throws IOException {
        var rules = shop.resolve(".gitignore");
        write(".gitignore", (Files.exists(rules) ? Files.readString(rules) : "") + Path.of(path).getName(0) + "\n");
        return write(path, text);
    }

    /** As {@code --input .} in that folder. */
    Borrowing borrowIn(Path directory) throws IOException, InterruptedException {
        return new Borrowing(new ShellState(home, directory, variables),
                new InputFiles(directory, List.of(Path.of("."))),
                new Borrowing.Options(namedPaths, namedVariables, confined, machine.resolve("data")));
    }

    Borrowed list() throws IOException, InterruptedException {
        return borrowIn(shop).list();
    }

    /** The kind of each file and folder that a step may get, by its place. Texts that the swarm writes are left out. */
    static Map<String, Kind> kinds(Borrowed list) {
        var kinds = new TreeMap<String, Kind>();
        Stream.of(list.toolchains(), list.project(), list.dependencies(), list.withoutOverlays(), list.withOverlays())
                .flatMap(part -> part.items().stream())
                .filter(item -> item.kind() != Kind.TEXT)
                .forEach(item -> kinds.put(item.to(), item.kind()));
        return kinds;
    }

    static List<String> places(Borrowed.Part part) {
        return part.items().stream().map(Item::to).toList();
    }
}
