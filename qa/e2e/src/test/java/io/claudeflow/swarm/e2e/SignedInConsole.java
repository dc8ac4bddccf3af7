package io.claudeflow.swarm.e2e;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A console with a state folder of its own, and a terminal that has its token. Its commands run in the given folder, and have the variables
 * {@code url} and {@code auth} and the functions below.
 */
record SignedInConsole(RunningConsole console, Terminal terminal) implements AutoCloseable {
    private static final String FUNCTIONS = """
            # api PATH OPTION... sends a request with the token, and status prints only the status of the answer.
            api() { curl -sS -H "$auth" "$url/api/$1" "${@:2}"; }
            status() { api "$@" -o /dev/null -w '%{http_code} '; }
            # of TABLE ENDPOINT ITEM prints the path for an item's document, to which &page=1 can be appended.
            of() { echo "$1/document$2?item=$(jq -rn --arg item "$3" '$item | @uri')"; }
            """;

    static SignedInConsole start(LocalSwarm swarm, Path kubeconfig, String namespace, Path folder) {
        var log = folder.resolve("console-" + System.nanoTime() + ".log");
        var command = LocalSwarm
                .swarmCommand(List.of("console", "--kubeconfig", kubeconfig.toString(), "-n", namespace));
        var console = new RunningConsole(new Command(command.words(),
                Map.of("XDG_STATE_HOME", folder.resolve("state").toString()), folder).startInto(log), log);
        try {
            var link = console.link();
            var token = new Terminal(swarm::bash).value(
                    "curl -sSf " + link.group(1) + "/api/session -d '{\"code\": \"" + link.group(2)
                            + "\"}' | jq -r .token");
            return new SignedInConsole(console, new Terminal(swarm::bash).in(folder.toString())
                    .with("url=" + link.group(1) + " auth='Authorization: Bearer " + token + "'\n" + FUNCTIONS));
        } catch (RuntimeException | AssertionError e) {
            console.close();
            throw e;
        }
    }

    @Override
    public void close() {
        console.close();
    }
}
