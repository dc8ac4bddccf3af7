package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.consensus.ConsensusSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.AgentSelector;
import io.claudeflow.swarm.api.v1alpha1.pod.PersistentVolumeSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.ResourcesSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.SecretMount;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.claudeflow.swarm.api.v1alpha1.schema.PropertyValues;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The work of a task, and the requirements for it. */
@ValidationRule(value = "has(self.task) || (has(self.subtasks) && self.subtasks.size() > 0)", //
        message = "task is required where there are no subtasks")
@ValidationRule(value = "!has(self.strategy) || self.strategy != 'consensus'"
        + " || !has(self.subtasks) || self.subtasks.size() == 0", //
        message = "strategy consensus does not go with subtasks: their effects would happen several times")
@ValidationRule(value = "!has(self.strategy) || self.strategy != 'consensus'"
        + " || !((has(self.execution) && self.execution == 'job') || has(self.executorImage)"
        + " || (has(self.secrets) && self.secrets.size() > 0)"
        + " || (has(self.persistentVolumes) && self.persistentVolumes.size() > 0))", //
        message = "strategy consensus does not go with a Job (execution: job, executorImage, secrets or"
                + " persistentVolumes), whose effects would happen several times")
@ValidationRule(value = "!has(self.reuse) || !((has(self.artifacts) && self.artifacts.size() > 0)"
        + " || (has(self.strategy) && self.strategy == 'consensus'))", //
        message = "reuse keeps only the results of items, so it goes with neither artifacts nor candidates")
@ValidationRule(value = "has(self.schedule) == has(oldSelf.schedule)", //
        message = "schedule cannot be added or removed; apply the task under another name")
@ValidationRule(value = "has(self.repositories) == has(oldSelf.repositories)", //
        message = "repositories cannot be added or removed; apply the task under another name")
@SchemaCustomizer(value = PropertyValues.class, //
        input = "{priority: {minimum: 0, maximum: 100, pattern: '^(low|medium|high|critical|100|[0-9]{1,2})$'}}")
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SwarmTaskSpec(
        @JsonPropertyDescription("The script (executor shell) or the prompt (executor llm). With subtasks it runs"
                + " last, with their results.") //
        @Size(min = 1, max = Patterns.SCRIPT_LENGTH) @Nullable String task,
        @JsonPropertyDescription("Name of the SwarmCluster in the same namespace. Default: the namespace's only"
                + " one.") //
        @Size(min = 1, max = 253) @Nullable String clusterRef,
        @JsonPropertyDescription("How the task is executed: shell runs a script, and llm gives a prompt to a language model. Default shell. http and plugin are not"
                + " planned, and such a task fails at once.") //
        @Default("shell") @Nullable Executor executor,
        @JsonPropertyDescription("Where it runs: on an agent, as a Job, or as a Job only when it names an image,"
                + " secrets or volumes (auto). Default: the cluster's executor.execution, else auto.") //
        @Nullable Execution execution,
        @JsonPropertyDescription("How its parts are done: parallel, sequential, adaptive or consensus. Default: the"
                + " cluster's.") //
        @Nullable Strategy strategy,
        @JsonPropertyDescription("0 to 100, or low (25), medium (50), high (75) or critical (100); higher goes"
                + " first. Default 50.") //
        @Nullable IntOrString priority,
        @JsonPropertyDescription("How long an attempt may run, for example 10m. Default: no limit.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.TASK_DURATION) @Nullable String timeout,
        @JsonPropertyDescription("How long it may wait for an agent, for example 1h. Default: no limit.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.TASK_DURATION) @Nullable String queueTimeout,
        @JsonPropertyDescription("How long an assigned agent may take to begin, for example 60s. Default 60s, for a"
                + " Job 10m.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.TASK_DURATION) @Nullable String startTimeout,
        @JsonPropertyDescription("How long a running script may say nothing (no output, progress or checkpoint), for"
                + " example 5m; then the attempt is ended. Default: no limit.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.TASK_DURATION) @Nullable String heartbeatTimeout,
        @JsonPropertyDescription("How long all of it may take from its submission on, attempts and waits together,"
                + " for example 24h. Default: no limit.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.TASK_DURATION) @Nullable String deadline,
        @JsonPropertyDescription("Retries after a failed or lost attempt.") //
        @Nullable RetriesSpec retries,
        @JsonPropertyDescription("What an agent must be able to do; all of them.") //
        @Size(max = 64) List<@Size(max = 253) String> requiredCapabilities,
        @JsonPropertyDescription("Type that an agent must have. Default: any.") //
        @Size(min = 1, max = Patterns.NAME_LENGTH) @Nullable String agentType,
        @JsonPropertyDescription("Agents that may do it. Default: any.") //
        @Nullable AgentSelector agentSelector,
        @JsonPropertyDescription("Values for the task, given to a script as environment variables.") //
        @Size(max = 256) Map<String, String> parameters,
        @JsonPropertyDescription("Environment variables. valueFrom may name a key of a Secret, whose value is masked, or of a ConfigMap.") //
        @Size(max = 256) List<EnvVar> environment,
        @JsonPropertyDescription("Secrets mounted as files; they make the task a Job.") //
        @Size(max = 32) List<SecretMount> secrets,
        @JsonPropertyDescription("Steps of the task, a graph by dependsOn; at most 64.") //
        @Size(max = 64) //
        @ValidationRule(value = "self.all(step, !has(step.dependsOn)"
                + " || step.dependsOn.all(d, self.exists(other, other.name == d)))", //
                message = "dependsOn may only name subtasks of the same task") //
        @ValidationRule(value = "self.all(step, !has(step.itemsFrom) || self.exists(other, other.name == step.itemsFrom))", //
                message = "itemsFrom may only name a subtask of the same task") //
        List<SubtaskSpec> subtasks,
        @JsonPropertyDescription("Whether the first subtask that fails ends the others; false: what does not depend on it"
                + " goes on, and the task fails in the end. Default true.") //
        @Nullable Boolean failFast,
        @JsonPropertyDescription("How agents vote on it, where it differs from the cluster's.") //
        @Nullable ConsensusSpec consensus,
        @JsonPropertyDescription("Whether a new attempt starts from the last checkpoint. Default false, with executor llm true.") //
        @Nullable Boolean resume,
        @JsonPropertyDescription("Checkpoints of a running attempt. Default with resume: the files of the volume checkpoint.") //
        @Nullable CheckpointSpec checkpoint,
        @JsonPropertyDescription("Volumes; they make the task a Job, are kept between attempts and are deleted with"
                + " the task.") //
        @Size(max = 16) List<PersistentVolumeSpec> persistentVolumes,
        @JsonPropertyDescription("Image to run it in; it makes the task a Job.") //
        @Size(min = 1, max = 1024) @Nullable String executorImage,
        @JsonPropertyDescription("Whether that image contains the swarm's agent (live progress, checkpoints) or not"
                + " (foreign). With inject, the agent is added to it. Default: agent for the release's own images.") //
        @Nullable ExecutorRuntime executorRuntime,
        @JsonPropertyDescription("Labels that the Job's node must have.") //
        Map<String, String> nodeSelector,
        @JsonPropertyDescription("Taints of nodes that the Job tolerates.") //
        @Size(max = 32) List<Toleration> tolerations,
        @JsonPropertyDescription("Resource requests of the Job.") //
        @Nullable ResourcesSpec resources,
        @JsonPropertyDescription("Whether the task is suspended; a running attempt is stopped, which does not count as a retry."
                + " Default false.") //
        @Nullable Boolean suspend,
        @JsonPropertyDescription("Whether it is cancelled. To go on, remove it and raise rerun.number. Default false.") //
        @ValidationRule(value = "self || !oldSelf", //
                message = "cancel cannot be taken back; when the task has ended, remove it and raise rerun.number, as swarm task retry does") //
        @Nullable Boolean cancel,
        @JsonPropertyDescription("Seconds after its end at which the task is deleted. Default: never.") //
        @Min(0) @Max(Integer.MAX_VALUE) @Nullable Integer ttlSecondsAfterFinished,
        @JsonPropertyDescription("Where the result is stored.") //
        @Nullable ResultSpec result,
        @JsonPropertyDescription("Tools that the model may use: shell, files, memory, findings, agents, tasks, or names from the SwarmCluster's tools.") //
        @Size(max = 32) List<@Size(max = Patterns.NAME_LENGTH) String> tools,
        @JsonPropertyDescription("Tools that run only after a person has approved the call: a name from tools, or SERVER.TOOL.") //
        @Size(max = 32) List<@Size(max = 253) String> approve,
        @JsonPropertyDescription("JSON Schema that the model's answer has to fit. Default: any text.") //
        @PreserveUnknownFields @SchemaFrom(type = Object.class) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, Object> answer,
        @JsonPropertyDescription("Limits on the task's language model calls.") //
        @Nullable TaskBudgetSpec budget,
        @JsonPropertyDescription("Files and folders that steps produce, relative to their working directory, or patterns such as *.csv. Later steps get them, and swarm task download fetches them.") //
        @Size(max = 32) List<@Size(max = 512) String> artifacts,
        @JsonPropertyDescription("Runs the task again after it has ended.") //
        @Nullable RerunSpec rerun,
        @JsonPropertyDescription("Makes this a template, which does not run itself but creates a task for each run.") //
        @Nullable ScheduleSpec schedule,
        @JsonPropertyDescription("Names of variables from Secrets whose values are not masked, such as a user name.") //
        @Size(max = 256) List<@Size(min = 1, max = 253) String> unmasked,
        @JsonPropertyDescription("Files for the working directory of every step. swarm task diff prints what the task has changed in them.") //
        @Size(max = 16) List<InputSpec> inputs,
        @JsonPropertyDescription("Whether scripts and a model's shell run in a sandbox. Default: a model's shell, the checks of its work, and the scripts that get its files.") //
        @Nullable Boolean sandbox,
        @JsonPropertyDescription("An upload with the conversation and the changes of an earlier task, as swarm task continue stores it.") //
        @Pattern(InputSpec.UPLOAD) @Nullable String continues,
        @JsonPropertyDescription("A script that runs once after any end, with SWARM_PHASE, SWARM_REASON and SWARM_MESSAGE. A failed task stays failed.") //
        @Size(min = 1, max = Patterns.SCRIPT_LENGTH) @Nullable String onExit,
        @JsonPropertyDescription("A bash script that installs dependencies in the working directory before each step. Later commands get the variables that it exports, and its files stay out of the patch.") //
        @Size(min = 1, max = Patterns.SCRIPT_LENGTH) @Nullable String setup,
        @JsonPropertyDescription("On a local swarm: the name of a list of installed toolchains and dependencies that the steps may read. The option --input and swarm task borrow write such a list.") //
        @Pattern("^[0-9a-f]{64}$") @Nullable String borrow,
        @JsonPropertyDescription("Patterns in the syntax of .gitignore, such as tests/. A step or a candidate that adds, changes or deletes such a file among the inputs fails.") //
        @Size(max = 32) List<@Size(min = 1, max = 512) String> protect,
        @JsonPropertyDescription("Subjects, such as machine learning. Of the free agents that match, one with most of them in its specialization gets the task.") //
        @Size(max = 64) List<@Size(min = 1, max = 253) String> preferredSpecialization,
        @JsonPropertyDescription("What the items of its subtasks stand for.") //
        @Nullable EachSpec each,
        @JsonPropertyDescription("A name under which the results of completed items are kept for 100 days. A later task with this name runs only the items that are new, have failed or differ.") //
        @Size(min = 1, max = 63) @Pattern("^[A-Za-z0-9][A-Za-z0-9._-]*$") @Nullable String reuse,
        @JsonPropertyDescription("Makes this a template, which creates one task for each repository, with that repository as its input.") //
        @Nullable RepositoriesSpec repositories,
        @JsonPropertyDescription("Delivers the patch as a pull request. The task needs exactly one input from git, or repositories.") //
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable PullRequestSpec pullRequest,
        @JsonPropertyDescription("Names from the SwarmCluster's languageModels, the cheapest first. Candidates that take turns use them in this order, and other steps use the last. Default: each agent's own model, and with consensus.inTurn the SwarmCluster's defaultLanguageModels.") //
        @Size(max = Patterns.TASK_MODELS) List<@Size(min = 1, max = Patterns.MODEL_NAME_LENGTH) String> languageModels,
        @JsonPropertyDescription("Whether commands in the sandbox have the network. By default only the set-up on the unchanged inputs has it, and the task stops if its check seems to need it. With false, the task goes on.") //
        @Nullable Boolean network,
        @JsonPropertyDescription("Whether calls of language models use the flex tier of OpenAI or Gemini, which costs half as much and may take minutes for each call. A model without that tier is refused. It also applies to the calls of scripts, and to the tasks that this one submits.") //
        @Nullable Boolean flex) {

    public SwarmTaskSpec {
        languageModels = Absent.list(languageModels);
        requiredCapabilities = Absent.list(requiredCapabilities);
        parameters = Absent.map(parameters);
        environment = Absent.list(environment);
        secrets = Absent.list(secrets);
        subtasks = Absent.list(subtasks);
        persistentVolumes = Absent.list(persistentVolumes);
        nodeSelector = Absent.map(nodeSelector);
        tolerations = Absent.list(tolerations);
        tools = Absent.list(tools);
        approve = Absent.list(approve);
        artifacts = Absent.list(artifacts);
        unmasked = Absent.list(unmasked);
        inputs = Absent.list(inputs);
        protect = Absent.list(protect);
        preferredSpecialization = Absent.list(preferredSpecialization);
    }

    /** What carries out a task. */
    public enum Executor {
        SHELL,
        LLM,
        HTTP,
        PLUGIN;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }

    /** Where a task runs. */
    public enum Execution {
        AGENT,
        JOB,
        AUTO;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }

    /** What an executor image contains. */
    public enum ExecutorRuntime {
        AGENT,
        FOREIGN,
        INJECT;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }

    /** What is saved of a running attempt. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record CheckpointSpec(
            @JsonPropertyDescription("How often a checkpoint of the path is taken, for example 1m; a script may take"
                    + " more. Default 5s.") //
            @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.TASK_DURATION) @Nullable String interval,
            @JsonPropertyDescription("Absolute path whose files are kept and restored. Default: where the volume"
                    + " checkpoint is mounted, if there is one.") //
            @Size(max = Patterns.PATH_LENGTH) //
            @ValidationRule(value = "self.startsWith('/')", //
                    message = "path must be an absolute path, for example /checkpoint") //
            @Nullable String path) {}

    /** The destination of the result. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record ResultSpec(
            @JsonPropertyDescription("Key under which the result is kept in the swarm's memory, in the namespace"
                    + " tasks. Default: only status.result.") //
            @Size(min = 1, max = 512) @Nullable String memoryKey) {}
}
