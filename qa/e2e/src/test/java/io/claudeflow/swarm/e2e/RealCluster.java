package io.claudeflow.swarm.e2e;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A real Kubernetes with real pods, which {@value #KUBECONFIG} names and which has this release's images (CONTRIBUTING.md). */
final class RealCluster {
    static final String KUBECONFIG = "SWARM_TEST_CLUSTER";
    /** Options for the installation: a cluster that reaches no registry has the memory's servers as images of ours. */
    private static final String SETTINGS = "SWARM_TEST_SETTINGS";
    static final Duration PATIENCE = Duration.ofMinutes(12);
    private static final String KUBECTL = """
            kubectl() {
              case " $* " in
                *" -w "* | *" logs "*" -f "* | *" port-forward "*) timeout 10 "$KUBECTL" "$@" ;;
                *) timeout 120 "$KUBECTL" "$@" ;;
              esac
            }
            """;

    private RealCluster() {}

    /** What a person types. A kubectl that watches, follows or forwards is stopped after some seconds, as if by Ctrl-C; {@code $KUBECTL} is not. */
    static Command.Answer bash(String typed) {
        var settings = Objects.requireNonNullElse(System.getenv(SETTINGS), "");
        var script = typed.replaceFirst("(deploy-hivemind-operator.sh)(?! --uninstall)", "$1 " + settings);
        var kubectl = Place.kubectl();
        var words = List.of("bash", "-c", KUBECTL + script);
        return new Command(words, Map.of("KUBECONFIG", System.getenv(KUBECONFIG), "KUBECTL", kubectl, "PATH",
                pathWith(kubectl)), LocalSwarm.REPOSITORY).run(PATIENCE, "");
    }

    /** The {@code swarm} command, whose user knows the cluster by its kubeconfig alone. */
    static Command.Answer swarm(String... words) {
        var typed = new ArrayList<>(Launch.client());
        typed.addAll(List.of(words));
        typed.addAll(List.of("--kubeconfig", System.getenv(KUBECONFIG)));
        return new Command(typed, Map.of("NO_COLOR", "1"), LocalSwarm.REPOSITORY).run();
    }

    /** A script that has the {@code swarm} command too, and whose kubectl is never stopped. */
    static Command.Answer bashWithSwarm(String script) {
        var client = Launch.client().stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
        return bash(
                "unset -f kubectl\njava=(" + client + ")\nswarm() { NO_COLOR=1 \"${java[@]}\" \"$@\"; }\n" + script);
    }

    /** A provider on this machine that pods can reach. */
    static ScriptedProvider provider() throws IOException {
        return new ScriptedProvider(host());
    }

    /** The address at which pods reach this machine. */
    static InetAddress host() {
        return InetAddress
                .ofLiteral(Objects.requireNonNull(System.getenv("SWARM_TEST_HOST"), "SWARM_TEST_HOST is not set"));
    }

    /** The installation script starts it too. */
    private static String pathWith(String kubectl) {
        int slash = kubectl.lastIndexOf('/');
        return (slash < 0 ? "" : kubectl.substring(0, slash) + ":") + System.getenv("PATH");
    }

    /** What a pod of that component reaches of its swarm: {@code component:port}. */
    static Set<String> openTo(String namespace, String swarm, String component) {
        var answer = bash(
                """
                        of="-n %1$s get pods -l swarm.claudeflow.io/cluster=%2$s,component"
                        targets=$(kubectl $of!=job --no-headers -o custom-columns=:metadata.labels.component,:status.podIP | tac | awk '!seen[$1]++')
                        pod=$(kubectl $of=%3$s -o name | head -n 1)
                        where=%1$s
                        if [ %3$s = outsider ]; then where=elsewhere; fi
                        kubectl exec -n $where "${pod:-pod/%3$s}" -- bash -c '
                          while read -r to ip; do
                            for port in 2379 2380 5701 5702 6379 7443 7444 7445 7446 7447 7448 8080 9090 15701 26379; do
                              { timeout 2 bash -c "</dev/tcp/$ip/$port" 2>/dev/null; [ $? = 124 ] || echo "$to:$port"; } &
                            done
                          done <<< "$1"
                          wait' - "$targets"
                        """
                        .formatted(namespace, swarm, component))
                .ok();
        return new TreeSet<>(answer.out().lines().toList());
    }

}
