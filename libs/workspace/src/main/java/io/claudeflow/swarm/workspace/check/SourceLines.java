package io.claudeflow.swarm.workspace.check;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells code from comments, and finds definitions, by the forms that most programming languages share. All lines are stripped. */
final class SourceLines {
    /** A longer line is data or minified code. */
    private static final int MAX_LINE_CHARS = 300;
    private static final String ELLIPSIS = "(?:\\.{3}|…)";
    /** These forms mark an omission in any file: a comment of HTML, words in brackets with an ellipsis, or words after an ellipsis. */
    private static final String TEXT_NOTE = "<!--.*|[(\\[<] ?" + ELLIPSIS + "(?: [\\p{L} ,]*)?" + ELLIPSIS
            + "? ?[)\\]>]|" + ELLIPSIS
            + "(?: [(\\[]?[\\p{L} ,]+[)\\]]? ?" + ELLIPSIS + "?)?|[(\\[]\\p{L}+(?: \\p{L}+){2,}\\.?[)\\]]";
    /** Markdown may show such a note as a heading, a quotation, or with emphasis. */
    private static final Pattern NOTE_IN_PROSE = Pattern.compile("[#>*_ ]*+(?:" + TEXT_NOTE + ")[*_]*");
    /** These stand for a body that is missing. */
    private static final String STUB = "pass|raise NotImplementedError.*|(?:(?i:todo)!?|unimplemented!)\\(.*"
            + "|throw new (?:UnsupportedOperation|NotImplemented)Exception.*|.*\\{ \\.{3} }";
    private static final Pattern NOTE_IN_CODE = Pattern.compile(TEXT_NOTE + "|" + STUB
            + "|(?:(?:pass|\\.{3}) +)?(?:#(?!include|define|if|else|endif|pragma|import|[\\[!])|//|\\{?/\\*|\\* |--(?!\\w)|[;%!'] |;;|%%|\\(\\*|\\{[-#]|<%#|\"\\.{3}\":|REM ).*"
            + "|\"{3}.+\"{3}|.*\\{ */\\*.*\\*/ *}[;,]?");
    private static final Pattern OMISSION = Pattern.compile("^\\W*" + ELLIPSIS + "|[\\p{L} ]" + ELLIPSIS + "\\W*$");
    private static final Pattern PROSE_FILE = Pattern.compile(
            "(?i)^(?!.*(CMakeLists|requirements|constraints).*\\.txt$).*\\.(md|mdx|rst|txt|adoc)$|(^|/)(README|CHANGE\\w+|NEWS)$");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_$]+");
    private static final String NAME = "([\\p{L}_$][\\p{L}\\p{N}_$]*+)";
    private static final Pattern EMPTY_RETURN = Pattern.compile(
            "return(?: (?:None|null|nil|undefined|0|[Ff]alse|[Tt]rue|\"\"|''|\\[]|\\{}))?;?(?<comment> +(?:#|//|/\\*).*)?");
    private static final Pattern STUB_IN_SIGNATURE = Pattern
            .compile("(?:async )?def .*: (?:\\.{3}|pass)(?: +#.*)?");
    private static final Pattern OF_BODY = Pattern
            .compile("(?:return|raise|yield|if|for|while|with|await)\\b|[\\w.]++(?: = |\\()");
    private static final String QUOTED_PATH = "[\"'`](/[^\"'`\\s]*+)[\"'`]";
    private static final Pattern PATH = Pattern.compile(QUOTED_PATH);
    private static final Pattern LISP_FILE = Pattern.compile("\\.(clj[sc]?|el|lisp|scm|rkt)$");
    private static final Pattern SYMBOL = Pattern.compile("[\\p{L}\\p{N}_$*+!?<>=-]++");
    private static final Pattern LISP_DEFINITION = Pattern.compile(
            "\\((?:defn-?|defun|defmacro|defmulti|defprotocol|defrecord|deftype|define(?= \\()) (?:\\^\\S++ )*+\\(?("
                    + SYMBOL + ")");
    /** The beginning of a list of the names that a module exports. */
    private static final Pattern EXPORTS = Pattern
            .compile("(?:module\\.)?exports(?:\\.[\\w$]++)? = |export (?:type )?(?=\\{)"
                    + "|export default |__all__ \\+?= |-export(?=\\()|our @EXPORT\\w*+ = qw");
    private static final Pattern ONLY_NAMES = Pattern
            .compile("[(\\[{]*+(?!.*\\b(?:function|class)\\b)[\\w$\"',:./ -]*+(?:[)\\]}]++(?: from \\S++)?)?[;.]?");
    private static final Pattern OPEN_LIST = Pattern.compile("[(\\[{][^)\\]}]*+");
    /** A definition is the handler of a route, begins with a keyword, assigns a function to a name, is a member of C# with an arrow, or has the form of C and Java. */
    private static final List<Pattern> DEFINITIONS = Stream.of(
            "(?i:(?:app|\\w*router|routes|server|fastify|mux|r)\\.)?(?i:get|post|put|patch|delete|all|(?:http\\.)?HandleFunc)[( ]"
                    + QUOTED_PATH + "(?:,.*(?:=>|\\bfunc(?:tion)?\\b)| do\\b)",
            "\\(?(?:(?:pub\\S*|public|private|protected|internal|static|export|default|async|local|abstract|final|override|unsafe|const|suspend|inline|open) )*"
                    + "(?:def|defp|defn|defun|fn|fun|func|function|sub|proc|class|struct|enum|interface|trait) (?:\\([^)]*\\) |\\w+[.:])?"
                    + NAME + "(?: *[(<\\[{:;=?!]| (?:extends|implements|do)\\b|$)",
            "(?:(?:export|const|let|var) )*(?:(?:module\\.)?exports\\.)?" + NAME
                    + "(?:: [\\w.<>]+)? *(?:=|<-) *(?:async )?(?:function\\b|\\([^)]*\\)[^=]*=>)",
            "(?:(?:public|private|protected|internal|static|override) )++(?:[\\w<>\\[\\],.?]++ )+" + NAME
                    + "(?:<[\\w, ]*+>)?(?:\\(.*?\\))? *=>",
            "(?:[\\w<>\\[\\],.*&:?]+ +)*[*&]*(?:\\w+::)?" + NAME + " *\\([^;(){}\"']*\\)[\\w ,:<>\\[\\].|]*\\{")
            .map(Pattern::compile)
            .toList();
    private static final Set<String> STATEMENTS = Set.of("if", "elseif", "for", "foreach", "while", "switch", "catch",
            "try", "when", "with", "using", "lock", "synchronized", "function", "func", "match", "return");
    private static final Pattern STATEMENT = Pattern
            .compile("(?:if|else|for|while|switch|match|return|new|go|defer)\\b");

    private final boolean prose;
    private final boolean lisp;

    SourceLines(String path) {
        prose = PROSE_FILE.matcher(path).find();
        lisp = LISP_FILE.matcher(path).find();
    }

    /** Whether the line has only a comment, an ellipsis or a stub. */
    boolean isNote(String line) {
        return line.length() <= MAX_LINE_CHARS && (prose ? NOTE_IN_PROSE : NOTE_IN_CODE).matcher(line).matches();
    }

    /** Whether a note begins or ends with an ellipsis. */
    static boolean marksOmission(String note) {
        return OMISSION.matcher(note).find();
    }

    boolean isCode(String line) {
        return WORD.matcher(line).find() && !line.equals("end") && !isNote(line);
    }

    static Stream<String> words(String text) {
        return WORD.matcher(text).results().map(word -> word.group());
    }

    /** The words of a line of code, and the paths by which it may name a route. */
    Stream<String> names(String line) {
        return Stream.concat((lisp ? SYMBOL : WORD).matcher(line).results().map(word -> word.group()),
                PATH.matcher(line).results().map(path -> path.group(1)));
    }

    /**
     * Returns the new lines that stand for a whole body although they are code: an empty result with a comment, or a signature that ends with a stub.
     *
     * @param above the lines of the file before the change
     */
    List<String> emptyBodies(List<String> above, List<String> removed, List<String> added) {
        var code = added.stream().filter(this::isCode).toList();
        var result = EMPTY_RETURN.matcher(code.size() == 1 ? code.getFirst() : "");
        if (result.matches() && !above.isEmpty()) {
            var signature = above.subList(Math.max(0, above.size() - (above.getLast().equals("{") ? 2 : 1)),
                    above.size());
            boolean hasComment = result.group("comment") != null || added.stream().anyMatch(this::isNote);
            return hasComment && !definitions(signature).isEmpty() ? code : List.of();
        }
        // Overloads and protocols have such signatures too, but have never had a body.
        var stubs = code.stream().filter(STUB_IN_SIGNATURE.asMatchPredicate()).toList();
        if (stubs.isEmpty() || removed.stream().noneMatch(line -> isCode(line) && OF_BODY.matcher(line).lookingAt())) {
            return List.of();
        }
        var lost = definitions(removed.stream().filter(STUB_IN_SIGNATURE.asMatchPredicate().negate()).toList());
        return stubs.stream().filter(stub -> definitions(List.of(stub)).stream().anyMatch(lost::contains)).toList();
    }

    /** The names of the functions, types and routes that these lines define. */
    List<String> definitions(List<String> lines) {
        var names = new ArrayList<String>();
        for (int at = 0; !prose && at < lines.size(); at++) {
            var line = lines.get(at)
                    + (at + 1 < lines.size() && (lines.get(at + 1).equals("{") || lines.get(at + 1).startsWith("=> "))
                            ? " " + lines.get(at + 1)
                            : "");
            if (line.length() <= MAX_LINE_CHARS && !STATEMENT.matcher(line).lookingAt()) {
                (lisp ? Stream.of(LISP_DEFINITION) : DEFINITIONS.stream())
                        .map(form -> form.matcher(line))
                        .filter(found -> found.lookingAt() && !STATEMENTS.contains(found.group(1)))
                        .findFirst()
                        .ifPresent(found -> names.add(found.group(1)));
            }
        }
        return names;
    }

    /** Returns the positions of the lines that only list names for export. */
    static BitSet exportLists(List<String> lines) {
        var positions = new BitSet();
        boolean isOpen = false;
        for (int at = 0; at < lines.size(); at++) {
            var line = lines.get(at);
            var start = EXPORTS.matcher(line);
            if (start.lookingAt()) {
                line = line.substring(start.end());
                isOpen = OPEN_LIST.matcher(line).matches();
            } else if (isOpen) {
                isOpen = line.chars().noneMatch(character -> ")]}".indexOf(character) >= 0);
            } else {
                continue;
            }
            positions.set(at, ONLY_NAMES.matcher(line).matches());
        }
        return positions;
    }
}
