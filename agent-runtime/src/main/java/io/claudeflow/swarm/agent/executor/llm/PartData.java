package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.llm.ToolRunner;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.hivemind.DivisionPlan;
import io.claudeflow.swarm.workspace.check.FindingCounts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds its own findings and the texts of its files to the prompt of a part, which would otherwise spend its first turns on reading them. Blocks. */
final class PartData {
    static final String FINDINGS = "findings in your files";
    private static final String BASELINE = "result of baseline";
    private static final int MAX_FINDINGS_CHARS = 16 << 10;
    private static final int MAX_FILES_BYTES = 64 << 10;
    /** The check's output is mostly about other parts, but it begins with the command, and ends with the errors of failed tests. */
    private static final int MAX_BASELINE_CHARS = 6_000;

    private PartData() {}

    /** @param context the tokens of the model's context; null: they are not known. The files get as many bytes, which is about a third of it */
    static void addTo(Map<String, String> data, RunFiles files, SecretMask mask, @Nullable Integer context)
            throws IOException {
        var patterns = data.getOrDefault(DivisionPlan.OWN_FILES, "").lines().toList();
        var lines = new StringBuilder();
        var paths = new LinkedHashSet<String>();
        var output = files.turn().outputForModel();
        var _ = new FindingCounts(output.orElse(""), files.base().keySet(), (path, finding) -> {
            if (lines.length() < MAX_FINDINGS_CHARS && DivisionPlan.covers(patterns, path)) {
                lines.append(finding).append('\n');
                paths.add(path);
            }
        });
        if (output.isPresent()) {
            data.computeIfPresent(BASELINE, (_, text) -> ToolRunner.cut(text, MAX_BASELINE_CHARS));
        }
        data.put(FINDINGS, lines + (lines.length() < MAX_FINDINGS_CHARS
                ? ""
                : "[Further findings are in the file $" + AgentVariables.CHECK_OUTPUT + ".]"));
        long room = Math.min(MAX_FILES_BYTES, context == null ? MAX_FILES_BYTES : context);
        for (var path : paths) {
            var file = files.base().get(path);
            var text = file == null || file.size() > room ? null : new String(file.bytes(), StandardCharsets.UTF_8);
            if (file != null && text != null && text.indexOf('\0') < 0) {
                data.put("file " + path, mask.on(text));
                room -= file.size();
            }
        }
    }
}
