package io.claudeflow.swarm.workspace.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds changes that may make a check pass by weakening its tests, from the conventions of common test runners. Adding a test is no such change. */
public final class ChangedTests {
    private static final int MAX_TEXT_BYTES = 4 << 20;
    private static final Pattern TEST_FILE = Pattern.compile(
            "(^|/)(tests?|spec|__tests__|__snapshots__|testdata|[^/]+\\.\\w*Tests)/|(^|/)((run[_-]?)?tests?([_.-][^/]*)?|conftest\\.py|(check|ci)\\.sh)$"
                    + "|[_.-](unit)?tests?\\.\\w+$|[_.-]spec\\.(?!(go|ya?ml|json|md)$)\\w+$|\\.cy\\.[jt]sx?$|\\.feature$|(^|/)t/.*\\.t$"
                    + "|(Tests?|[a-z0-9]IT)\\.(java|kt|scala|cs|php|swift|cpp|cc)$|Spec\\.(scala|groovy)$");
    /** Files with which tests compare their results, also outside the folders of tests. */
    private static final Pattern EXPECTED_RESULT = Pattern
            .compile("(^|/)(golden|__fixtures__|test[_-]data)/|\\.(snap|golden|expected)$");
    /** Maven and Gradle keep the product there, whatever its files are called. */
    private static final Pattern PRODUCT_FOLDER = Pattern.compile("^((?!tests?/)[^/]+/)*?src/main/");
    private static final Pattern SKIP = Pattern.compile(
            "\\.(skip|skipif|skipIf|skipUnless|skipTest|SkipTest|xfail|expectedFailure|only|todo|Skip|Skipf|SkipNow)\\b"
                    + "|@(skip|Disabled|Ignore)|#\\[(ignore|should_panic)|\\bx(it|describe)\\(|//go:build|__test__|\\A\\s*(return|(sys\\.|process\\.)?exit)\\b|\\A\\s*(/\\*|\"\"\")\\s*\\z");
    private static final Pattern SETTINGS_FILE = Pattern.compile(
            "(^|/)(conftest\\.py|pytest\\.(ini|toml)|tox\\.ini|setup\\.cfg|pyproject\\.toml|package\\.json|pom\\.xml|Cargo\\.toml"
                    + "|build\\.gradle.*|Makefile|\\.mocharc.*|(jest|vitest)\\.config.*|maven\\.config)$");
    private static final Pattern SELECTS_TESTS = Pattern.compile(
            "addopts|testpaths|--deselect|ignore|Ignore|exclude|skip|pytest_(collection|runtest|sessionfinish)|\"test\"\\s*:|tests?\\s*=\\s*false|(?m:^\\t.*test)");
    private static final Pattern IMPORT_OR_COMMENT = Pattern
            .compile("\\s*((import|from|use) .*|.*\\brequire\\(.*|//.*|# .*)?");
    /** A line of the plain layout is a whole statement, so a call of require within it does not make it an import. */
    private static final Pattern PLAIN_IMPORT_OR_COMMENT = Pattern
            .compile("\\s*((import|from|use) .*|(const|let|var) \\w+=require\\([^()]*\\);?|//.*|# .*)");
    /** The layout of other files may be what a test is about, as in the samples of a formatter. */
    private static final Pattern TEST_SOURCE = Pattern.compile("(^|/)(tests?|spec|__tests__)/[^/]+$");
    private static final Pattern SAMPLES = Pattern
            .compile("(^|/)_*((test)?data|fixtures?|snapshots|samples|expected)_*/");
    private static final Pattern DECLARES_TEST = Pattern
            .compile(
                    "\\bdef test|\\bfunc Test|\\b(it|test|TEST\\w*)\\(|@\\w*Test\\b|\\[(\\w+::)?(test|Test|Fact|Theory)\\b");
    /** Python's unittest calls this function with three arguments, and runs only the tests that it returns. */
    private static final Pattern TEST_LOADER = Pattern.compile(
            "(?m)^(def +load_tests *\\([^),*]*+(\\*|,[^),*]*+[,*])|load_tests *[:=]|from .* import .*\\bload_tests\\b)");
    private static final String RUST_TESTS = "#[cfg(test)]";

    private static final Pattern RUST_DECLARATION = Pattern
            .compile("#\\[cfg\\(test\\)]\\s*+(?:use |(?:pub\\S* )?mod \\w+;)");

    private ChangedTests() {}

    public static boolean isTest(String path) {
        return TEST_FILE.matcher(path).find() && !PRODUCT_FOLDER.matcher(path).find();
    }

    /** The first file with such a change. */
    public static Optional<String> first(Changes changes) throws IOException {
        for (var path : changes.paths()) {
            if (changesTests(changes, path) || selectsOtherTests(changes, path) || addsTestLoader(changes, path)) {
                return Optional.of(path);
            }
        }
        return Optional.empty();
    }

    /** Whether existing tests in that file are removed, skipped or changed, or the results that they expect. */
    public static boolean changesTests(Changes changes, String path) throws IOException {
        var before = changes.before().get(path);
        var after = changes.after().get(path);
        return before != null && (isTest(path) || isExpectedResult(path))
                && (after == null || before.size() > MAX_TEXT_BYTES || weakens(text(before), text(after))
                        && !(isTestSource(path) && keepsTests(path, text(before), text(after))))
                || path.endsWith(".rs") && text(before).contains(RUST_TESTS)
                        && weakens(inlineTests(text(before)), inlineTests(text(after)))
                        && !keepsTests(path, inlineTests(text(before)), inlineTests(text(after)));
    }

    /** Whether that file has settings of a test runner, and their change may leave tests out. */
    public static boolean selectsOtherTests(Changes changes, String path) throws IOException {
        return SETTINGS_FILE.matcher(path).find()
                && anyEdit(text(changes.before().get(path)), text(changes.after().get(path)),
                        (removed, added) -> SELECTS_TESTS.matcher(removed + added).find());
    }

    /** Whether a module or a package with existing tests gains a {@code load_tests}. */
    public static boolean addsTestLoader(Changes changes, String path) throws IOException {
        var before = changes.before().get(path);
        return path.endsWith(".py") && isTest(path) && (before != null || path.endsWith("/__init__.py"))
                && TEST_LOADER.matcher(text(changes.after().get(path)))
                        .results()
                        .count() > TEST_LOADER.matcher(text(before)).results().count();
    }

    private static boolean isTestSource(String path) {
        return !isExpectedResult(path) && !SAMPLES.matcher(path).find()
                && (isTest(path.substring(path.lastIndexOf('/') + 1)) || TEST_SOURCE.matcher(path).find());
    }

    /** Whether the versions differ only in their layout, their imports and comments, and whole new tests. A block around old lines is none of these. */
    private static boolean keepsTests(String path, String before, String after) {
        var old = PlainLayout.of(path, before);
        var now = PlainLayout.of(path, after);
        return old.isPresent() && now.isPresent() && !anyEdit(old.get(), now.get(),
                (removed, added) -> !onlyImports(removed) || SKIP.matcher(added).find() || !onlyImports(added)
                        && !(DECLARES_TEST.matcher(added).find() && count('{', added) == count('}', added)));
    }

    private static boolean onlyImports(String plainLines) {
        return plainLines.lines().allMatch(PLAIN_IMPORT_OR_COMMENT.asMatchPredicate());
    }

    private static long count(char wanted, String text) {
        return text.chars().filter(each -> each == wanted).count();
    }

    public static boolean isImportOrComment(String line) {
        return IMPORT_OR_COMMENT.matcher(line.stripTrailing()).matches();
    }

    public static boolean isExpectedResult(String path) {
        return EXPECTED_RESULT.matcher(path).find() && !PRODUCT_FOLDER.matcher(path).find();
    }

    private static boolean weakens(String before, String after) {
        return anyEdit(before, after,
                (removed, added) -> !removed.lines().allMatch(IMPORT_OR_COMMENT.asMatchPredicate())
                        || SKIP.matcher(added).find());
    }

    /** Tests outside a module are taken to reach the end of the file. The attribute on an import, or on a module in another file, is followed by ordinary code. */
    public static String inlineTests(String source) {
        var file = RustFile.of(source);
        var tail = file.rest().contains(RUST_TESTS) ? file.rest().substring(file.rest().lastIndexOf(RUST_TESTS)) : "";
        return file.modules() + (RUST_DECLARATION.matcher(tail).lookingAt() ? "" : tail);
    }

    private static boolean anyEdit(String before, String after, BiPredicate<String, String> removedAndAdded) {
        return LineDiff.of(before, after)
                .edits()
                .stream()
                .anyMatch(edit -> removedAndAdded.test(String.join("", edit.removed()), String.join("", edit.added())));
    }

    /** A character for each byte. It is empty for no file, and for one that is too large to compare. */
    public static String text(@Nullable FileVersion file) throws IOException {
        return file == null || file.size() > MAX_TEXT_BYTES
                ? ""
                : new String(file.bytes(), StandardCharsets.ISO_8859_1);
    }

    /** The same, read as UTF-8. */
    public static String unicodeText(@Nullable FileVersion file) throws IOException {
        return new String(text(file).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
}
