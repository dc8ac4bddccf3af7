package io.claudeflow.swarm.hivemind.leader.decisions;

import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import io.claudeflow.swarm.mesh.hivemind.Matching;
import io.claudeflow.swarm.mesh.hivemind.Resume;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Timeouts;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The task in which a model chooses among the answers of others, which have numbers and no authors. Pure. */
final class JudgePrompt {
    /** The characters of all texts together. Without a shared memory or with a small context, the agent shortens them further. */
    private static final int MAX_CHARS = 200_000;
    static final String CUT = "\n[The rest is left out.]";
    private static final String PROMPT = "Others have answered the task below. Check each answer, and choose the one that is most correct and complete."
            + " Their order and length do not matter. Give a short reason that refers to their content, and then the number of the best one.";
    private static final String SCHEMA = """
            {"type":"object","properties":{"reason":{"type":"string"},"best":{"type":"integer","enum":%s}},\
            "required":["reason","best"],"additionalProperties":false}""";

    private JudgePrompt() {}

    static TaskSpec of(TaskSpec judged, List<String> answers, String agent, Duration deadline) {
        var data = texts(judged, answers);
        int room = MAX_CHARS / data.size();
        data.replaceAll((_, text) -> cut(text, room));
        var numbers = IntStream.rangeClosed(1, answers.size()).boxed().toList();

        return TaskSpec.builder()
                .executor(ExecutorType.LLM.word())
                .script(PROMPT)
                .parameters(data)
                .llm(LlmSettings.NONE.withAnswer(SCHEMA.formatted(numbers)).withModels(judged.llm().models()))
                .agentFields(TaskScripts.onlyFlex(judged))
                .resume(Resume.of(true, null, null))
                .priority(judged.priority())
                .matching(Matching.of(null, List.of(), Map.of(), judged.votesOnPatches() ? null : agent))
                .timeouts(Timeouts.of(null, null, null, null, deadline, StepPlace.AGENT))
                .build();
    }

    /** Whether a judge of these answers sees only the beginning of the task or of an answer. */
    static boolean cutsText(TaskSpec judged, List<String> answers) {
        var texts = texts(judged, answers).values();
        return texts.stream().anyMatch(text -> text.length() > MAX_CHARS / texts.size());
    }

    private static Map<String, String> texts(TaskSpec judged, List<String> answers) {
        var task = new StringBuilder(judged.script());
        judged.parameters().forEach((name, value) -> task.append("\n\n").append(name).append(": ").append(value));
        var texts = new HashMap<>(Map.of("task", task.toString()));
        answers.forEach(answer -> texts.put("answer " + texts.size(), answer));
        return texts;
    }

    private static String cut(String text, int chars) {
        return text.length() <= chars ? text : text.substring(0, text.offsetByCodePoints(chars + 1, -1)) + CUT;
    }
}
