package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.artifact.ArtifactStore;
import io.claudeflow.swarm.agent.executor.StepExecutor;
import io.claudeflow.swarm.agent.executor.llm.ModelLookup;
import io.claudeflow.swarm.agent.knowledge.FindingStore;
import io.claudeflow.swarm.agent.output.LogStore;
import io.claudeflow.swarm.agent.result.LongResults;
import io.claudeflow.swarm.agent.script.RunTokenRegistry;
import io.claudeflow.swarm.agent.workspace.InputSources;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import io.claudeflow.swarm.sandbox.Volumes;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Services that all steps of an agent share.
 *
 * @param executors an implementation of each {@link ExecutorType}
 * @param runTokens  issues the tokens with which scripts call the agent
 * @param url     the address of the agent's script API, read when a step starts
 * @param volumes maps the paths of checkpoints to real paths
 * @param results shortens long results to the ledger's limit
 * @param logs null: the swarm has no shared memory
 * @param tracer  records a span per step
 * @param podSecrets values that are masked in the output of every step, by the names of their variables
 * @param dataDirectory where the lists of borrowed files are; null: the swarm is not local
 */
public record StepDependencies(Map<ExecutorType, StepExecutor> executors, RunTokenRegistry runTokens,
        Supplier<String> url,
        Volumes volumes,
        LongResults results, FindingStore findings, ArtifactStore artifacts, InputSources.Shared inputs,
        @Nullable LogStore logs, Tracer tracer, Map<String, String> podSecrets, @Nullable Path dataDirectory,
        ModelLookup models) {
    StepExecutor executor(String name) {
        return ExecutorType.of(name).map(executors::get).orElseThrow();
    }
}
