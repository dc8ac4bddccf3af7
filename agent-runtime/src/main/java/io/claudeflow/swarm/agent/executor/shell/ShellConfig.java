package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.sandbox.SandboxConfig;
import io.claudeflow.swarm.sandbox.StepFolder;
import io.claudeflow.swarm.sandbox.Volumes;
import io.claudeflow.swarm.workspace.environment.Trash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Configuration that all shell steps of an agent share.
 *
 * @param workspace       each step gets its own folder below it
 * @param path            the scripts' PATH; bash and setsid are searched there
 * @param language        the scripts' LANG
 * @param agentType       the scripts' AGENT_TYPE
 * @param sharedWorkspace the scripts' SWARM_WORKSPACE
 * @param passedOn        variables of the agent's pod that scripts get too; a kubelet finds the processes of a killed agent by them
 * @param volumes         the volumes that scripts see at their absolute paths, if the system allows that
 * @param gateway whether scripts get the variables with which the clients of language models use the gateway
 * @param privateFolders the user's home and the swarm's data; empty in a container
 * @param inherited the variables for the proxy and the CAs, and those that the programs of a user's image rely on; a task may override them
 * @param kubernetes null: scripts have no token for the Kubernetes API
 * @param podSandbox the SwarmCluster's {@code spec.sandbox}
 */
public record ShellConfig(Path workspace, String path, String language, String agentType,
        Optional<Path> sharedWorkspace, Map<String, String> passedOn, Volumes volumes,
        boolean gateway, List<Path> privateFolders, Map<String, String> inherited,
        @Nullable KubernetesAccess kubernetes, boolean podSandbox) {
    public ShellConfig {
        passedOn = Map.copyOf(passedOn);
    }

    /** Whether commands run on the user's own machine. */
    public boolean local() {
        return !privateFolders.isEmpty();
    }

    /** The folder that the agents on this machine share: the data directory of a local swarm, or else one of this agent alone. */
    public Path machineFolder() {
        return local() ? privateFolders.getLast() : workspace.toAbsolutePath().resolve(".swarm");
    }

    /** Whether the steps that ask for a sandbox get one. */
    public boolean offersSandbox() {
        return local() || podSandbox;
    }

    SandboxConfig sandbox() {
        var token = passedOn.get(AgentVariables.SCRIPT_TOKEN_FILE);
        return new SandboxConfig(workspace, path, volumes, privateFolders, machineFolder(), CaBundle.file(workspace),
                token == null ? null : Path.of(token));
    }

    /** Creates the folder for one run of a step. Blocking. */
    StepFolder createFolder(StepRequest request, String script) throws IOException {
        return StepFolder.create(workspace, request.task(), request.attempt(), StepBorrowing.layout(request), script);
    }

    /** A step that borrows has the copy of a project. In a pod, a copy that waits in the trash could exceed the workspace's limit. Blocking. */
    void removeFolder(StepRequest request, StepFolder folder) throws IOException {
        if (local() && request.fields().borrow() != null) {
            folder.discard(new Trash(machineFolder()));
        } else {
            folder.remove();
        }
    }
}
