package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.hivemind.DivisionPlan;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Collectors;

/** What the coordinator of a wide failure and its parts are asked. */
final class DivisionPrompts {
    private static final String COORDINATOR = """
            A project's check fails with findings in many files. You coordinate the agents that will meet the request below. They work at the same \
            time, each in its own copy of the project, and cannot talk to each other. Their changes are then merged by lines.

            Divide the work into at most %d parts, and name each listed file in exactly one part. A folder followed by * stands for all listed files \
            in that folder and below it, except those that another part names more exactly.
            - The job takes as long as its slowest part, so give the parts about equal work. Do not make a part for only a few quick findings.
            - Keep files together that have to change together.
            - Give only one part if one small change would fix nearly everything, as when many tests fail on one renamed function.
            - The agents see the request, their files and their findings, so do not repeat those, and do not guess at code that you cannot see. Use \
            an instruction only for what the parts have to agree on, such as who may change a shared file that is not listed. Every agent reads the \
            instructions of all parts, so say each thing once. Most instructions can be empty. A reviewer objects to casts and to types \
            such as Any that hide a finding, so do not advise them.
            Answer at once and briefly, because all agents wait for you.""";
    private static final String SCHEMA = """
            {"type":"object","properties":{"parts":{"type":"array","items":{"type":"object","properties":{"files":{"type":"array",\
            "items":{"type":"string"}},"instruction":{"type":"string"}},"required":["files","instruction"],"additionalProperties":false}}},\
            "required":["parts"],"additionalProperties":false}""";
    private static final String PART = """


            This work is divided among %d agents that work at the same time, each in its own copy. Fix the findings in your files, which are listed \
            below. Other agents have the other files with findings, so do not change those. Change any further file only if your findings have \
            their cause there, and then as few of its lines as you can. The check cannot pass in your copy, and findings that come from the other \
            agents' files may stay, even in your files. The job waits for its slowest agent, and the agents may share one machine. So run \
            the check only on your own files or tests if it allows that, and run no other test suite. The merged patch gets the whole check and a \
            review. End as soon as your own share is done.""";
    /** These limits keep the coordinator's request within a context of 16,000 tokens. */
    private static final int MAX_REQUEST_BYTES = 8 << 10;
    private static final int MAX_OUTPUT_BYTES = 3 << 10;
    private static final int MAX_LINE_BYTES = 300;

    private DivisionPrompts() {}

    /** Completes the spec of the coordinator's step or of a part. */
    static TaskSpec completed(TaskSpec spec, Task task, String path) {
        if (path.equals(StepKey.COORDINATOR)) {
            return ofCoordinator(spec, task);
        }
        var parts = Division.parts(task);
        return parts.stream()
                .filter(part -> part.path().equals(path))
                .findFirst()
                .map(part -> ofPart(spec, part, parts))
                .orElse(spec);
    }

    /** What a later candidate is told of the parts that the merged patch lacks. Empty: it lacks none. */
    static String leftOut(Task task) {
        var withPatch = Division.unusedPatches(task);
        return Division.parts(task)
                .stream()
                .flatMap(part -> Division.whyLeftOut(task, part.path())
                        .map(why -> "\n" + part.path() + ", which had "
                                + Excerpts.line(String.join(", ", part.files()), MAX_LINE_BYTES)
                                + ", was left out, because " + Excerpts.line(why, MAX_LINE_BYTES) + "."
                                + (withPatch.contains(part.path())
                                        ? " Its patch is in the file $" + AgentVariables.LEFT_OUT + "/"
                                                + part.path().replace('/', '-') + ".patch. Take from it what is right."
                                        : ""))
                        .stream())
                .collect(Collectors.joining());
    }

    private static TaskSpec ofCoordinator(TaskSpec spec, Task task) {
        var data = new HashMap<String, String>();
        data.put("request", Excerpts.head(ReviewPrompt.request(task), MAX_REQUEST_BYTES));
        data.put("check", Excerpts.head(String.valueOf(VoteSteps.baselineOutput(task)), MAX_OUTPUT_BYTES));
        Division.findings(task).ifPresent(findings -> {
            data.put("files with their counts of findings", listed(findings));
            data.put("messages", findings.messages());
        });
        return spec.toBuilder()
                .script(COORDINATOR.formatted(PatchSettings.mostParts(task)))
                .parameters(data)
                .llm(spec.llm().withAnswer(SCHEMA))
                .build();
    }

    private static String listed(Findings findings) {
        return findings.groups()
                .stream()
                .map(group -> group.pattern() + " " + group.count())
                .collect(Collectors.joining("\n"));
    }

    private static TaskSpec ofPart(TaskSpec spec, DivisionPlan.Part own, List<DivisionPlan.Part> parts) {
        var data = new HashMap<>(spec.parameters());
        data.put(DivisionPlan.OWN_FILES, String.join("\n", own.files()));
        var instructions = parts.stream()
                .filter(part -> !part.instruction().isBlank())
                .sorted(Comparator.comparing(part -> !part.equals(own)))
                .map(part -> (part.equals(own)
                        ? "Noted for your part: "
                        : "Noted for the part with " + Excerpts.line(String.join(", ", part.files()), MAX_LINE_BYTES)
                                + ": ")
                        + part.instruction())
                .collect(Collectors.joining("\n"));
        if (!instructions.isEmpty()) {
            data.put("notes of the coordinator, which all agents read", Excerpts.head(instructions, MAX_REQUEST_BYTES));
        }
        return spec.toBuilder()
                .script(spec.script().stripTrailing() + PART.formatted(parts.size()))
                .parameters(data)
                .build();
    }
}
