package io.claudeflow.swarm.jobs.extract;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.documents.source.Lookup;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The meaning of {@code --fields}. Every field is required and may be null, so that a model neither skips nor invents a value.
 *
 * @param lists the names of the fields that are lists
 */
record ExtractFields(ObjectNode schema, List<String> lists) {
    /** A name may have notes in parentheses or brackets, as the headings "Net (EUR)" and "Weight [kg]" do. */
    private static final Pattern FIELD = Pattern.compile(
            "(?s)(?<name>(?:[^\\[\\]():|;]++|\\([^\\[\\]()]++\\)|(?<= )\\[\\s*+[^\\[\\]()]++])++)"
                    + "(?:\\[]\\s*\\((?<parts>.*)\\)|(?<list>\\[])?\\s*(?::(?<type>.*))?)");
    private static final Pattern NOTE = Pattern.compile("[(\\[]([^)\\]]*)");
    private static final String TYPES = "(?:text|string|number|integer|boolean|date)";
    /** A longer note, or one that begins as a sentence does, describes the field. */
    private static final Pattern DESCRIPTION = Pattern
            .compile("(?is)(\\S++\\s++){4}.*|(the|an?|whether|e\\.g\\.|i\\.e\\.),? \\S++ .*");
    /** The model computes such a field, so it is not looked up. */
    private static final Pattern DERIVED = Pattern.compile("(?i)derived(?:\\s+(" + TYPES + "))?");
    private static final String USE_PROMPT = "explain what a field means in --prompt";

    /** Throws Invalid. */
    static ExtractFields parse(String text) {
        var schema = JsonNodeFactory.instance.objectNode()
                .put("title", AnswerSchema.ORDERED_TITLE)
                .put("type", "object")
                .put("additionalProperties", false);
        var properties = schema.putObject("properties");
        var lists = new ArrayList<String>();
        for (var part : split(text)) {
            var field = FIELD.matcher(part);
            if (!field.matches()) {
                throw invalid("'" + part + "' is not a field; separate the fields with commas, and write each as"
                        + " NAME, NAME:TYPE, NAME:paid|open or NAME[](FIELDS); " + USE_PROMPT);
            }
            var name = field.group("name").strip();
            NOTE.matcher(name).results().forEach(note -> checkNote(part, name, note.group(1).strip()));
            if (properties.has(name)) {
                throw invalid(name + " is given twice; rename one of them");
            }
            var parts = field.group("parts");
            var type = field.group("type");
            var value = parts != null ? parse(parts).schema() : value(name, type == null ? "text" : type.strip());
            if (parts != null || field.group("list") != null) {
                lists.add(name);
                value = nullable("array").set("items", value);
            }
            properties.set(name, value);
            schema.withArrayProperty("required").add(name);
        }
        if (properties.isEmpty()) {
            throw invalid("name at least one field, also in each list, as in 'payer, lines[](part, amount:number)'");
        }
        return new ExtractFields(schema, List.copyOf(lists));
    }

    /** Refuses a note in a name that was probably meant as a type, as the fields of a list, or as a description. */
    private static void checkNote(String field, String name, String note) {
        var before = name.split("[(\\[]", -1)[0].strip();
        if (note.matches("(?is).*:\\s*" + TYPES + "\\s*(,.*)?")) {
            throw invalid("'" + field + "' is not a field; write a list as NAME[](FIELDS)");
        } else if (DESCRIPTION.matcher(note).matches() && !note.matches("[^ ,]+(, *[^ ,]+)+")) {
            throw invalid("'" + field + "' has a description; give only the name, and " + USE_PROMPT);
        } else if (field.equals(name) && note.matches("(?i)" + TYPES + "|.*\\|.*")) {
            throw invalid("'" + field + "' has its type in parentheses; write " + before + ":" + note);
        } else if (field.equals(name) && note.contains(",")) {
            throw invalid(
                    "'" + field + "' is ambiguous; write a list as NAME[](FIELDS), add :text if it is one name, or "
                            + USE_PROMPT);
        }
    }

    /** Splits at the commas and line ends that are outside parentheses. */
    private static List<String> split(String text) {
        var parts = new ArrayList<String>();
        int depth = 0;
        int start = 0;
        for (int at = 0; at < text.length() && depth >= 0; at++) {
            char sign = text.charAt(at);
            if (sign == '(') {
                depth++;
            } else if (sign == ')') {
                depth--;
            } else if (depth == 0 && (sign == ',' || sign == '\n')) {
                parts.add(text.substring(start, at));
                start = at + 1;
            }
        }
        if (depth != 0) {
            throw invalid("the parentheses do not match; write a list as in 'lines[](part, amount:number)'");
        }
        parts.add(text.substring(start));
        return parts.stream().map(String::strip).filter(part -> !part.isEmpty()).toList();
    }

    private static ObjectNode value(String name, String type) {
        var derived = DERIVED.matcher(type);
        if (derived.matches()) {
            return value(name, Objects.requireNonNullElse(derived.group(1), "text")).put(Lookup.KEYWORD, false);
        }
        return switch (type.toLowerCase(Locale.ROOT)) {
            case "text", "string" -> nullable("string");
            case "number" -> nullable("number");
            case "integer" -> nullable("integer");
            case "boolean" -> nullable("boolean");
            case "date" -> nullable("string").put("format", "date");
            default -> choice(name, type);
        };
    }

    private static ObjectNode choice(String name, String type) {
        var words = Arrays.stream(type.split("\\|", -1)).map(String::strip).distinct().toList();
        if (words.size() < 2 || words.contains("") || type.contains(":")) {
            throw invalid("'" + type + "' is not a type for " + name
                    + "; use text, number, integer, boolean, date, or a choice such as paid|open, and " + USE_PROMPT);
        }
        if (type.matches("(?i)(text|number|integer|boolean|date) *\\| *(null|none)")) {
            throw invalid("every field may be null already; write " + name + ":" + words.getFirst());
        }
        var choice = JsonNodeFactory.instance.objectNode();
        var alternatives = choice.putArray("anyOf");
        words.forEach(alternatives.addObject().put("type", "string").putArray("enum")::add);
        alternatives.addObject().put("type", "null");
        return choice;
    }

    private static ObjectNode nullable(String type) {
        var schema = JsonNodeFactory.instance.objectNode();
        schema.putArray("type").add(type).add("null");
        return schema;
    }

    private static SwarmException invalid(String problem) {
        return new SwarmException(ErrorCode.INVALID, "--fields: " + problem);
    }
}
