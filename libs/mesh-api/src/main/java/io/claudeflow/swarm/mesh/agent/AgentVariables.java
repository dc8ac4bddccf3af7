package io.claudeflow.swarm.mesh.agent;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The environment variables of an agent's pod, and those of a task's script. */
public final class AgentVariables {
    /** {@code host:port} of the agent gateway; the host may resolve to several addresses. */
    public static final String GATEWAY = "AGENT_GATEWAY";
    /** The file with the projected service account token, an absolute mount path. */
    public static final String TOKEN_FILE = "AGENT_TOKEN_FILE";
    /** The folder in which each step gets its own working directory, an absolute mount path. */
    public static final String WORKSPACE = "AGENT_WORKSPACE";
    /** A mounted file with the CA certificates that the agent and its scripts trust; absent: the swarm does not use TLS. */
    public static final String AUTHORITIES = "AGENT_AUTHORITIES";
    /** The agent's type, for its log and its scripts. */
    public static final String TYPE = "AGENT_TYPE";
    /** In a local swarm: the folder with the user's files, for scripts; absent on a cluster. */
    public static final String SHARED_WORKSPACE = "SWARM_WORKSPACE";
    /** The file with the changes of earlier steps, for {@code git apply}. */
    public static final String PATCH = "SWARM_PATCH";
    /** In the agent of a local swarm: the folders that a sandbox hides, joined by colons. */
    public static final String PRIVATE_FOLDERS = "SWARM_PRIVATE_FOLDERS";

    /** In a script: the task's name, Kubernetes namespace and UID, the attempt (from 1), and the agent's name. */
    public static final String TASK_NAME = "SWARM_TASK";
    public static final String TASK_NAMESPACE = "SWARM_TASK_NAMESPACE";
    public static final String TASK_UID = "SWARM_TASK_UID";
    public static final String ATTEMPT = "SWARM_ATTEMPT";
    public static final String AGENT_NAME = "SWARM_AGENT";
    /** The W3C trace context of the run, in the variable that OpenTelemetry's command-line tools read. */
    public static final String TRACEPARENT = "TRACEPARENT";
    /** In a script that is tried again: the error of its last attempt; absent if there was none, or the leader has changed since. */
    public static final String LAST_FAILURE = "SWARM_LAST_FAILURE";
    /** In a script: a file; its content replaces standard output as the result. */
    public static final String RESULT_FILE = "SWARM_RESULT_FILE";
    /** In an agent's pod: {@code true} for the pod of a Job, which ends with its one step. */
    public static final String ONCE = "AGENT_ONCE";
    /** In an agent's pod: absolute mount paths, joined by {@code :}, that scripts find at the same paths. */
    public static final String VOLUMES = "AGENT_VOLUMES";
    /** In a script: the address of the agent's script API ({@code http://127.0.0.1:<port>}), and the bearer token of this run. */
    public static final String AGENT_URL = "SWARM_AGENT_URL";
    public static final String AGENT_TOKEN = "SWARM_AGENT_TOKEN";
    /**
     * In an agent's pod and in a script: the address of the shared memory ({@code http://host:port}, or https); absent when there is none.
     */
    public static final String MEMORY_URL = "SWARM_MEMORY_URL";
    /** The URL of the neural service; absent if the swarm has none. */
    public static final String NEURAL_URL = "SWARM_NEURAL_URL";
    /** In an agent's pod: a digest of the models for text recognition that the SwarmCluster declares; absent if it declares none. */
    public static final String RECOGNITION_DIGEST = "AGENT_RECOGNITION_DIGEST";
    /** The URL of the autoscaler; absent if the swarm has none. */
    public static final String AUTOSCALER_URL = "SWARM_AUTOSCALER_URL";
    public static final List<String> SERVICE_URLS = List.of(MEMORY_URL, NEURAL_URL, AUTOSCALER_URL);
    /** In a script: the URL of the HTTP API for tasks. */
    public static final String HIVEMIND_URL = "SWARM_HIVEMIND_URL";
    /** In a script: the file with its agent's token, for requests to the shared memory; it is renewed in place. */
    public static final String SCRIPT_TOKEN_FILE = "SWARM_TOKEN_FILE";
    /** In a script: a file with the data of the last checkpoint; absent when there is none, or the task does not resume. */
    public static final String CHECKPOINT_FILE = "SWARM_CHECKPOINT_FILE";
    /** In a script: the last reported progress in percent, else 0. */
    public static final String PROGRESS = "progress";
    /** In a script that checks an agent's answer: that answer. */
    public static final String ANSWER = "ANSWER";
    /** For a candidate: the check's command, and how it has ended on the unchanged inputs. */
    public static final String BASELINE = "SWARM_BASELINE";
    /** In the shell of a model that works on a failed check: the file with that check's whole output. */
    public static final String CHECK_OUTPUT = "SWARM_CHECK_OUTPUT";
    /** In the shell of a model that goes on from merged parts: the folder with the patches of the parts that were left out. */
    public static final String LEFT_OUT = "SWARM_LEFT_OUT";
    /** For a candidate that takes its turn after others: what each of them has concluded and changed, and why that did not count. */
    public static final String EARLIER_CANDIDATES = "SWARM_EARLIER_CANDIDATES";
    /** In a script of a subtask with items: the item of this run. */
    public static final String ITEM = "ITEM";
    /** In a script of a workflow: {@code SWARM_RESULT_<NAME>}, the result of a subtask that it depends on; with items a JSON array. */
    public static final String RESULT_PREFIX = "SWARM_RESULT_";
    /** In a script of a workflow: a folder with a file for each of these results, named after the subtask. */
    public static final String RESULT_FOLDER = "SWARM_RESULTS";
    /** In a script: the prefix of its parameters, {@code SWARM_PARAM_<NAME>}. */
    public static final String PARAMETER_PREFIX = "SWARM_PARAM_";

    /** The namespace of the shared memory for results that are too long for the ledger; their keys are SHA-256 hashes. */
    public static final String RESULTS = "results";

    /** The ledger's limit for a result, in bytes of UTF-8. */
    public static final int MAX_RESULT_BYTES = 64 * 1024;
    /** The same for a result from which another subtask takes its items. */
    public static final int MAX_LIST_BYTES = 1 << 20;

    private static final Pattern NO_LETTER = Pattern.compile("[^A-Z0-9_]");

    /** The folder with a token for the Kubernetes API that scripts may use; absent: they get none. */
    public static final String KUBERNETES_ACCOUNT = "SWARM_KUBERNETES_ACCOUNT";

    /** In an agent's pod: {@code false} if the steps that ask for a sandbox run without one. */
    public static final String SANDBOX = "AGENT_SANDBOX";

    private AgentVariables() {}

    /**
     * The variable of a parameter: {@code inputFile} and {@code input-file} become {@code SWARM_PARAM_INPUTFILE} and
     * {@code SWARM_PARAM_INPUT_FILE}.
     */
    public static String parameter(String name) {
        return PARAMETER_PREFIX + letters(name);
    }

    /** The variable with a subtask's result, named by the same rules as {@link #parameter}. */
    public static String result(String subtask) {
        return RESULT_PREFIX + letters(subtask);
    }

    private static String letters(String name) {
        return NO_LETTER.matcher(name.toUpperCase(Locale.ROOT)).replaceAll("_");
    }
}
