package io.claudeflow.swarm.workspace.check;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A test in a source file, found by its declaration and its indentation.
 *
 * @param group the class of a test in Python, and otherwise empty
 * @param lines its annotations and its body, stripped, and without comments and blank lines
 */
record DeclaredTest(String path, Kind kind, String group, String name, List<String> lines) {

    enum Kind {
        TEST,
        /** The head of a class of tests in Python, whose name and base decide whether its tests run. */
        CLASS,
        /** All lines of a file that belong to no test, such as helpers and shared tables. */
        REST
    }

    /** Longer lines are data. Only their beginning is searched for a declaration. */
    private static final int MAX_LINE_CHARS = 500;
    private static final Pattern NAMED = Pattern.compile("(?:async |public )?(?:def|function) (test\\w*)"
            + "|func (test\\w*)\\(\\)(?: async)?(?: throws)? \\{"
            + "|func (?:\\([^)]*\\) )?((?:Test|Example|Fuzz)(?![a-z])\\w*)\\(|TEST(?:_[FP])?\\(\\w+, *(\\w+)"
            + "|(?:x?it|x?test|specify|TEST_CASE)[.\\w]*+(?:\\(.*\\)\\(|[( ]) *(?<quote>['\"`])(.+?)\\k<quote>");
    private static final Pattern ANNOTATION = Pattern
            .compile(
                    "#\\[(?:\\w+::)?(?:rs)?test\\b|@(?:Parameterized|Repeated)?Test\\b|\\[(?:Fact|Theory|Test|TestMethod)\\b");
    private static final Pattern FUNCTION = Pattern.compile("\\b(?:fn|void|fun|Task) `?(\\w[\\w ]*+)`?[(<]");
    private static final Pattern CLASS = Pattern.compile("class (Test\\w*|\\w+(?=\\(.*Test))");
    private static final Pattern COMMENT = Pattern.compile("(?s)//(?!go:build| \\+build| Output:).*|#(?![\\[!]).*|");
    private static final Pattern LONG_QUOTE = Pattern.compile("\"\"\"");
    private static final String STRING_INDENT = " ".repeat(32);
    private static final Pattern CLOSES = Pattern.compile("[)\\]}{]|end\\b");

    /** The tests of a file, followed by its {@link Kind#REST}. */
    static List<DeclaredTest> in(String path, String source) {
        var lines = withoutComments(source);
        var tests = new ArrayList<DeclaredTest>();
        var rest = new ArrayList<String>();
        var group = "";
        boolean annotated = false;
        int taken = 0;
        for (int i = 0; i < lines.size(); i++) {
            var line = lines.get(i).strip();
            line = line.substring(0, Math.min(line.length(), MAX_LINE_CHARS));
            annotated |= ANNOTATION.matcher(line).lookingAt();
            var head = CLASS.matcher(line);
            boolean isClass = path.endsWith(".py") && head.lookingAt();
            if (indent(lines.get(i)) == 0 && !CLOSES.matcher(line).lookingAt()) {
                group = path.endsWith(".py") && line.startsWith("class ") ? line.replaceFirst("[(:].*", "") : "";
            }
            var name = isClass
                    ? head.group(1)
                    : lines.get(i).startsWith(STRING_INDENT) ? null : name(line, annotated);
            if (name != null) {
                int begin = firstAnnotation(lines, i, taken);
                int end = isClass ? i + 1 : end(lines, i);
                rest.addAll(stripped(lines.subList(taken, begin)));
                tests.add(new DeclaredTest(path, isClass ? Kind.CLASS : Kind.TEST, group, name,
                        stripped(lines.subList(begin, end))));
                annotated = false;
                taken = end;
                i = end - 1;
            }
        }
        rest.addAll(stripped(lines.subList(taken, lines.size())));
        tests.add(new DeclaredTest(path, Kind.REST, "", "", rest));
        return tests;
    }

    /** Whether both stand at the same place under the same name. */
    boolean isVersionOf(DeclaredTest other) {
        return name.equals(other.name) && kind == other.kind && group.equals(other.group) && path.equals(other.path);
    }

    private static @Nullable String name(String line, boolean annotated) {
        var found = (annotated ? FUNCTION : NAMED).matcher(line);
        if (annotated ? found.find() : found.lookingAt()) {
            for (int group = found.groupCount(); group > 0; group--) {
                if (found.group(group) != null) {
                    return found.group(group);
                }
            }
        }
        return null;
    }

    private static int firstAnnotation(List<String> lines, int declaration, int limit) {
        int first = declaration;
        for (int i = declaration - 1; i >= limit; i--) {
            var line = lines.get(i).strip();
            if (indent(lines.get(i)) <= indent(lines.get(declaration))) {
                if (line.startsWith("@") || line.startsWith("#[") || line.startsWith("[")) {
                    first = i;
                } else if (!line.startsWith(")") && !line.startsWith("]")) {
                    break;
                }
            }
        }
        return first;
    }

    private static int end(List<String> lines, int declaration) {
        int depth = indent(lines.get(declaration));
        int end = declaration + 1;
        while (end < lines.size() && (indent(lines.get(end)) > depth
                || indent(lines.get(end)) == depth && CLOSES.matcher(lines.get(end).strip()).lookingAt())) {
            end++;
        }
        return end;
    }

    /** A test or an assertion that was turned into a comment is gone. */
    private static List<String> withoutComments(String source) {
        var code = new ArrayList<String>();
        var closer = "";
        boolean inString = false;
        for (var line : source.lines().toList()) {
            var text = line.strip();
            boolean togglesString = LONG_QUOTE.matcher(text).results().count() % 2 == 1;
            if (!closer.isEmpty()) {
                closer = text.contains(closer) ? "" : closer;
            } else if (inString) {
                // The lines of a string may be indented less than the test that has them.
                code.add(STRING_INDENT + text);
                inString = !togglesString;
            } else if (text.startsWith("/*")) {
                closer = text.contains("*/") ? "" : "*/";
            } else if (text.startsWith("\"\"\"")) {
                closer = togglesString ? "\"\"\"" : "";
            } else if (!COMMENT.matcher(text).matches()) {
                code.add(line);
                inString = togglesString;
            }
        }
        return code;
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    private static List<String> stripped(List<String> lines) {
        return lines.stream().map(String::strip).toList();
    }
}
