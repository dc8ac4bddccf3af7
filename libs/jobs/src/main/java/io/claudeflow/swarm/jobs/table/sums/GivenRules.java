package io.claudeflow.swarm.jobs.table.sums;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.book.TableRules;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options {@code --rule} and {@code --drop-rule}. They concern only the table, so a SwarmTask keeps them in annotations, and neither a model nor the
 * key of a kept answer gets them.
 */
public final class GivenRules {
    private static final String STATED = "swarm.claudeflow.io/rules";
    private static final String DROPPED = "swarm.claudeflow.io/dropped-rules";
    private static final String WORKBOOK_STATED = "swarm.claudeflow.io/workbook-rules";
    private static final String WORKBOOK_FOUND = "swarm.claudeflow.io/workbook-found-rules";
    private static final String WORKBOOK_DROPPED = "swarm.claudeflow.io/workbook-dropped-rules";

    private GivenRules() {}

    /**
     * Returns the rules in their usual notation. Throws Invalid if one of them is no rule about the answers.
     *
     * @param schema the JSON Schema of an answer; a missing node if the answers have no fields
     */
    public static TableRules checked(List<String> stated, List<String> dropped, JsonNode schema) {
        var fields = new NumberFields();
        fields.addAll(schema);
        var wanted = stated.stream().map(text -> parse("--rule", text, fields)).distinct().toList();
        var unwanted = dropped.stream().map(text -> parse("--drop-rule", text, fields)).distinct().toList();
        for (var rule : wanted) {
            Usage.require(unwanted.stream().noneMatch(other -> other.operands().equals(rule.operands())),
                    "--rule and --drop-rule both name " + rule.text() + "; give only one of them");
        }
        return new TableRules(wanted.stream().map(Rule::text).toList(), List.of(),
                unwanted.stream().map(Rule::text).toList());
    }

    private static Rule parse(String option, String text, NumberFields fields) {
        try {
            // The usual notation has more blanks, and has to be readable too.
            var rule = RuleParser.parse(RuleParser.parse(text, fields.allNames()).text(), List.of());
            var _ = fields.scopeOf(rule);
            return rule;
        } catch (IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID,
                    Phrases.printable(option + " '" + text + "': " + e.getMessage()), e);
        }
    }

    /** Returns the rules with which a task was submitted. */
    public static TableRules of(@Nullable KubeObject task) {
        return task == null ? TableRules.NONE : of(task.map("metadata.annotations"));
    }

    public static TableRules of(Map<String, String> annotations) {
        return new TableRules(lines(annotations, STATED), List.of(), lines(annotations, DROPPED));
    }

    /** An annotation without a rule is empty, so that a task which goes on loses the rules of an earlier command. */
    public static Map<String, String> annotations(TableRules rules) {
        return Map.of(STATED, String.join("\n", rules.stated()), DROPPED, String.join("\n", rules.dropped()));
    }

    /** Returns the rules that the workbook had which last got the task's table. */
    public static TableRules ofWorkbook(@Nullable KubeObject task) {
        var annotations = task == null ? Map.<String, String>of() : task.map("metadata.annotations");
        return new TableRules(lines(annotations, WORKBOOK_STATED), lines(annotations, WORKBOOK_FOUND),
                lines(annotations, WORKBOOK_DROPPED));
    }

    /** These annotations are separate from the options, because they must never change the rules of a workbook. */
    public static Map<String, String> annotationsOfWorkbook(TableRules rules) {
        return Map.of(WORKBOOK_STATED, String.join("\n", rules.stated()), WORKBOOK_FOUND,
                String.join("\n", rules.found()),
                WORKBOOK_DROPPED, String.join("\n", rules.dropped()));
    }

    private static List<String> lines(Map<String, String> annotations, String key) {
        return annotations.getOrDefault(key, "").lines().toList();
    }
}
