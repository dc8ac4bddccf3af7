package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.workspace.environment.FileTrees;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The converter process. Its argument is its folder, which it removes when its agent has ended. */
public final class Main {
    private static final int MAX_XML_DEPTH = 1_000;

    private Main() {}

    public static void main(String[] arguments) throws IOException {
        var folder = Path.of(arguments[0]);
        allowLongXml();
        var replies = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        // Libraries print and log to standard output too.
        System.setOut(System.err);
        // A parser that never ends would not notice the end of its input.
        ProcessHandle.current().parent().ifPresent(agent -> {
            var _ = agent.onExit().thenRun(() -> System.exit(0));
        });
        Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(folder)));
        var requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (var line = requests.readLine(); line != null; line = requests.readLine()) {
            replies.println(Json.write(Converter.run(Json.read(line, Conversion.Request.class), folder)));
        }
    }

    /** Java's own limits are 100,000 escaped characters, such as ampersands, and 100 levels. Beyond them, Tika refuses the whole file. */
    private static void allowLongXml() {
        System.setProperty("jdk.xml.maxGeneralEntitySizeLimit", String.valueOf(Conversion.MAX_TEXT_CHARS));
        System.setProperty("jdk.xml.totalEntitySizeLimit", String.valueOf(Conversion.MAX_TEXT_CHARS));
        System.setProperty("jdk.xml.maxElementDepth", String.valueOf(MAX_XML_DEPTH));
    }

    private static void remove(Path folder) {
        try {
            FileTrees.remove(folder);
        } catch (IOException e) {
            // The system cleans its temporary folder.
        }
    }
}
