package io.claudeflow.swarm.sandbox;

import io.claudeflow.swarm.kit.text.JsonText;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The profile for macOS's sandbox-exec, in which the last matching rule applies. Of the system's services, commands reach only those for users'
 * names and, with the network, for host names and certificates. The security server decrypts a keychain only for a program that can read its file, and the profile
 * denies these files.
 */
final class SeatbeltProfile {
    /**
     * Java and Apple's git and python3 take their temporary folder from the system, and not from $TMPDIR. With this variable, the system
     * names a subfolder, so a command cannot change the caches of the user's own programs.
     */
    static final String FOLDER_VARIABLE = "DIRHELPER_USER_DIR_SUFFIX";

    private static final String PROFILE = """
            (version 1)
            (deny default)
            (allow process-fork process-exec sysctl-read ipc-posix-sem pseudo-tty system-socket file-read* file-map-executable)
            (allow signal process-info* (target same-sandbox))
            (deny sysctl-read (sysctl-name-prefix "kern.procargs"))
            (allow sysctl-write (sysctl-name "kern.grade_cputype"))
            (allow iokit-open (iokit-registry-entry-class "RootDomainUserClient"))
            (allow ipc-posix-shm* (ipc-posix-name-prefix "/__KMP_REGISTERED_LIB_") (ipc-posix-name-prefix "/torch_") (ipc-posix-name-prefix "/psm_"))
            (allow mach-lookup (global-name-prefix "com.apple.system.opendirectoryd.") (global-name-prefix "com.apple.SystemConfiguration.")
              (global-name "com.apple.bsd.dirhelper") (global-name "com.apple.SecurityServer"))
            (deny file-read-data (subpath "/dev") (subpath "/Users") (subpath "/Volumes") (subpath "/private/tmp") (subpath "/private/var/folders")%s)
            (allow file-read-data (literal "/dev") (literal "/dev/random") (literal "/dev/urandom")%s)
            (allow file-read-data file-write* file-ioctl (literal "/dev/null") (literal "/dev/zero") (literal "/dev/ptmx") (subpath "/dev/fd")
              (require-all (subpath "/dev") (extension "com.apple.sandbox.pty")) (regex #"^/private/var/folders/[^/]+/[^/]+/[0CT]/%s(/|$)")%s)
            (deny file-read-data (regex #"/Library/Keychains/[^/]*\\.keychain-db$") (subpath "/Library/Keychains")%s)
            (deny file-write-unlink%s)
            """;

    /** The services for names and certificates make requests of their own, so a command without the network does not reach them. */
    private static final String WITH_NETWORK = """
            (allow mach-lookup (global-name-prefix "com.apple.trustd") (global-name "com.apple.networkd") (global-name "com.apple.ocspd"))
            (allow network*)
            (deny network-outbound (remote unix-socket))
            (allow network-outbound (remote unix-socket (path-literal "/private/var/run/mDNSResponder")))
            """;
    /** macOS has one loopback for all processes, so a command also reaches the machine's own servers there. */
    private static final String ONLY_LOOPBACK = """
            (allow network-bind (local ip "*:*") (local unix-socket))
            (allow network-inbound (local ip "localhost:*") (local unix-socket))
            (allow network-outbound (remote ip "localhost:*"))
            """;

    private SeatbeltProfile() {}

    /** Java otherwise connects to 127.0.0.1 through an IPv6 address, which the profile's "localhost" does not match. */
    static Map<String, String> withIpv4ForJava(Map<String, String> variables) {
        var all = new HashMap<>(variables);
        all.merge("JAVA_TOOL_OPTIONS", "-Djava.net.preferIPv4Stack=true", (given, ipv4) -> ipv4 + " " + given);
        return all;
    }

    /** The value of {@link #FOLDER_VARIABLE}. */
    static String folderName(StepFolder folder) {
        return "swarm-" + folder.marker().substring(0, 8);
    }

    /** @param pinned the folders that commands must not rename */
    static String of(SandboxPlan plan, StepFolder folder, List<Path> concealed, List<Path> pinned, Network network) {
        return PROFILE.formatted(paths("subpath", plan.hidden()), paths("subpath", plan.readable()), folderName(folder),
                paths("subpath", plan.writable()), paths("literal", concealed), paths("literal", pinned))
                + (network == Network.CLOSED ? ONLY_LOOPBACK : WITH_NETWORK)
                + Stream.concat(plan.writable().stream(),
                        network == Network.OPEN ? DatabaseSockets.find().stream() : Stream.empty())
                        .map(path -> "(allow network-outbound (remote unix-socket" + paths("subpath", List.of(path))
                                + "))\n")
                        .collect(Collectors.joining());
    }

    private static String paths(String filter, List<Path> paths) {
        return paths.stream()
                .map(path -> " (" + filter + " " + JsonText.quoted(new HostFiles().real(path).toString()) + ")")
                .collect(Collectors.joining());
    }
}
