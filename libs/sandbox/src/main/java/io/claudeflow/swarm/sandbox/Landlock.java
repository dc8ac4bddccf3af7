package io.claudeflow.swarm.sandbox;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.FileInputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A program that restricts itself with Linux's Landlock, and then replaces itself with a command. It has to be a process of its own: the command of a
 * restricted thread of the agent could read the agent's memory through /proc. It uses nothing but the JDK, and no lambdas, so that it starts quickly.
 *
 * <p>The first argument lists closed TCP ports, with commas between them. Unless it is empty, the ports below {@link #FIRST_OPEN_PORT} are closed too.
 * Pairs of rights and a path follow, then {@code --} and the command. The command gets the variables that begin with {@link #PREFIX}.
 */
public final class Landlock {
    /** Keeps variables such as LD_PRELOAD and JAVA_TOOL_OPTIONS from having an effect before the restriction. */
    static final String PREFIX = "SANDBOXED_";
    /** The rights are those of linux/landlock.h. */
    static final long ALL = -1;
    static final long READ_DIR = 1 << 3;
    static final long REMOVE_DIR = 1 << 4;
    /** EXECUTE, READ_FILE and READ_DIR. */
    static final long READ = 1 | 1 << 2 | READ_DIR;
    /** Linux 5.19. The first version refuses to move a file to another folder, which git and most build tools do. */
    public static final int MIN_VERSION = 2;
    /** Begins the line of /proc/PID/limits by which the agent knows a sandboxed process. Linux ignores that limit, and no process can raise it again. */
    public static final String MARKING_LIMIT = "Max file locks";

    /** A process without privileges cannot listen below this port, so no test needs to connect there. */
    static final int FIRST_OPEN_PORT = 1_024;
    /** Linux 6.7 is the first that filters ports. */
    public static final int VERSION_WITH_PORTS = 4;

    static final int LAST_PORT = 65_535;
    private static final long CONNECT_TCP = 1 << 1;
    private static final int RULE_NET_PORT = 2;
    private static final long RIGHTS_OF_VERSION_2 = (1 << 14) - 1;
    private static final long TRUNCATE = 1 << 14;
    private static final long RESOLVE_UNIX = 1 << 16;
    private static final long SCOPE_SOCKETS_AND_SIGNALS = 3;
    private static final int RULE_PATH_BENEATH = 1;
    /** These system calls have the same numbers on x86-64 and ARM. */
    private static final int CLOSE_RANGE = 436;
    private static final int CREATE_RULESET = 444;
    private static final int ADD_RULE = 445;
    private static final int RESTRICT_SELF = 446;
    private static final int CLOSE_RANGE_CLOEXEC = 4;
    private static final int O_PATH = 0x200000;
    private static final int PR_SET_CHILD_SUBREAPER = 36;
    private static final int PR_SET_NO_NEW_PRIVS = 38;
    private static final int RLIMIT_LOCKS = 10;
    private static final long CAPABILITY_VERSION_3 = 0x20080522;
    private static final int CANNOT_EXECUTE = 126;
    /** Linking takes most of the program's time. One handle serves all functions, because they take integers and pointers in the same registers. */
    private static final MethodHandle FUNCTION = Linker.nativeLinker()
            .downcallHandle(
                    FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                    Linker.Option.firstVariadicArg(1));

    private Landlock() {}

    /** The version of the kernel's Landlock; negative if it has none, or if this process may not use it. Restricts nothing. */
    public static int version() {
        return call("syscall", CREATE_RULESET, 0, 0, 1);
    }

    static void main() throws IOException {
        var words = own("cmdline");
        int end = words.indexOf("--");
        var variables = new ArrayList<String>();
        for (var variable : own("environ")) {
            if (variable.startsWith(PREFIX)) {
                variables.add(variable.substring(PREFIX.length()));
            }
        }
        var command = words.subList(end + 1, words.size());
        long program = string(command.getFirst());
        long arguments = strings(command);
        long environment = strings(variables);
        int first = words.indexOf(Landlock.class.getName()) + 1;
        int ruleset = ruleset(words.get(first), words.subList(first + 1, end));
        require("prctl", PR_SET_CHILD_SUBREAPER, 1);
        require("setrlimit", RLIMIT_LOCKS, struct(0, 0));
        require("prctl", PR_SET_NO_NEW_PRIVS, 1);
        require("capset", struct(CAPABILITY_VERSION_3), struct(0, 0, 0));
        require("syscall", CLOSE_RANGE, 3, Integer.MAX_VALUE, CLOSE_RANGE_CLOEXEC);
        require("syscall", RESTRICT_SELF, ruleset);
        require("execve", program, arguments, environment);
    }

    private static int ruleset(String closedPorts, List<String> rules) {
        int version = version();
        boolean filtersPorts = !closedPorts.isEmpty() && version >= VERSION_WITH_PORTS;
        long handled = RIGHTS_OF_VERSION_2 | (version >= 3 ? TRUNCATE : 0) | (version >= 9 ? RESOLVE_UNIX : 0);
        int ruleset = require("syscall", CREATE_RULESET,
                struct(handled, filtersPorts ? CONNECT_TCP : 0, version >= 6 ? SCOPE_SOCKETS_AND_SIGNALS : 0),
                3 * Long.BYTES);
        if (filtersPorts) {
            allowPorts(ruleset, closedPorts);
        }
        for (int at = 0; at < rules.size(); at += 2) {
            int file = call("open", string(rules.get(at + 1)), O_PATH);
            // A path that cannot be opened stays forbidden.
            if (file >= 0) {
                require("syscall", ADD_RULE, ruleset, RULE_PATH_BENEATH,
                        struct(Long.parseLong(rules.get(at)) & handled, file));
                require("close", file);
            }
        }
        return ruleset;
    }

    /** Landlock has only rules that allow a single port, and the server of a test may listen on any port. */
    private static void allowPorts(int ruleset, String closedPorts) {
        var closed = new boolean[LAST_PORT + 1];
        for (var port : closedPorts.split(",", -1)) {
            closed[Integer.parseInt(port)] = true;
        }
        var rules = new long[2 * (LAST_PORT + 1)];
        for (int port = FIRST_OPEN_PORT; port <= LAST_PORT; port++) {
            rules[2 * port] = CONNECT_TCP;
            rules[2 * port + 1] = port;
        }
        long first = struct(rules);
        var syscall = function("syscall");
        for (int port = FIRST_OPEN_PORT; port <= LAST_PORT; port++) {
            if (!closed[port] && call(syscall, ADD_RULE, ruleset, RULE_NET_PORT, first + 2L * Long.BYTES * port) < 0) {
                refuse("syscall", ADD_RULE);
            }
        }
    }

    /** One character for each byte, because Java would replace the bytes that the locale cannot decode. */
    private static List<String> own(String file) throws IOException {
        try (var in = new FileInputStream("/proc/self/".concat(file))) {
            var words = List.of(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).split("\0", -1));
            return words.subList(0, words.size() - 1);
        }
    }

    private static long string(String bytes) {
        return Arena.global().allocateFrom(bytes, StandardCharsets.ISO_8859_1).address();
    }

    private static long strings(List<String> all) {
        var pointers = new long[all.size() + 1];
        for (int at = 0; at < all.size(); at++) {
            pointers[at] = string(all.get(at));
        }
        return struct(pointers);
    }

    private static long struct(long... fields) {
        return Arena.global().allocateFrom(JAVA_LONG, fields).address();
    }

    /** Ends the program if the function fails, so that no command runs without its restrictions. */
    private static int require(String function, long... arguments) {
        int result = call(function, arguments);
        if (result < 0) {
            refuse(function, arguments[0]);
        }
        return result;
    }

    private static void refuse(String function, long firstArgument) {
        call("perror", string("the node refuses the sandbox's call " + function + "(" + firstArgument + ")"));
        call("_exit", CANNOT_EXECUTE);
    }

    private static MemorySegment function(String name) {
        return Linker.nativeLinker().defaultLookup().findOrThrow(name);
    }

    private static int call(String function, long... arguments) {
        return call(function(function), arguments);
    }

    private static int call(MemorySegment function, long... arguments) {
        var all = Arrays.copyOf(arguments, 5);
        try {
            return (int) FUNCTION.invokeExact(function, all[0], all[1], all[2], all[3], all[4]);
        } catch (Throwable e) {
            throw new IllegalStateException(function + " could not be called", e);
        }
    }
}
