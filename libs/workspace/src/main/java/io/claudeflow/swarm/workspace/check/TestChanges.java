package io.claudeflow.swarm.workspace.check;

import io.claudeflow.swarm.kit.text.ShortText;
import io.claudeflow.swarm.workspace.check.DeclaredTest.Kind;
import io.claudeflow.swarm.workspace.files.ChangedTests;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.LineDiff;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What a patch does to each test. A test may be renamed, or move to another file. */
public final class TestChanges {
    private static final Pattern SOURCE = Pattern
            .compile(
                    "\\.(py|go|rs|[cm]?[jt]sx?|java|kt|scala|groovy|cs|php|rb|exs|swift|c|cc|cpp|sh|bash|bats|t)$|/[^./]+$");
    private static final Pattern SKIP = Pattern.compile(
            "\\.(?:skip|skipif|skipIf|skipUnless|skipTest|SkipTest|xfail|expectedFailure|importorskip|todo|failing|fails|Skip|Skipf|SkipNow)\\b"
                    + "|@(?:skip|expectedFailure|Disabled|Enabled|Ignore)|#\\[(?:ignore|should_panic|cfg\\((?!test\\)))|\\bx(?:it|test|describe)\\("
                    + "|\\b(?:skip|todo): *[^f ]|^(?:if .*[:)] *)?return;?$|\\bexit[ (]0|\\|\\| *(?:true|:)$"
                    + "|^if \\(?(?:[Ff]alse|0)\\b|^except(?: AssertionError| Exception)?(?: as \\w+)?:|catch \\(AssertionError|suppress\\(");
    /** These have no other purpose, so they count also in a patch that only adds lines to a test. */
    private static final Pattern EXPLICIT_SKIP = Pattern.compile(
            "\\bassume(?:True|False|That)\\(|\\b(?:GTEST_SKIP|XCTSkip|XCTExpectFailure|markTestSkipped|markTestIncomplete)|\\btest\\.fixme\\("
                    + "|^(?:skip|pending)(?:$|[ (][\"'])|^@tag (?::skip|:pending|skip:)|^@Enabled|^\\[(?:Ignore|Explicit)\\b"
                    + "|\\bAssert\\.(?:Ignore|Inconclusive|Pass|Skip)\\(|^\\[(?:Fact|Theory)\\(.*\\bSkip *=|^@Test\\(.*\\benabled *= *false"
                    + "|^if \\(?[Tt]rue[:)] *return\\b");
    /** Rust compiles a file of tests only if another file declares it as a module. */
    private static final Pattern TEST_MODULE = Pattern.compile("(?m)^\\h*(?:pub\\S* )?mod (?:\\w+_)?tests?(?:_\\w+)?;");
    /** These also stop other tests than the one that has them. */
    private static final Pattern SKIP_OF_OTHERS = Pattern.compile(
            "\\b(?:it|test|describe)\\.only\\b|^f(?:it|describe)\\(|^pytestmark\\b.*(?:skip|xfail)|__test__|^//go:build|^// \\+build");
    /** Go's TestMain has to call the method Run of its argument, or hand that argument on. */
    private static final Pattern RUNS_TESTS = Pattern.compile("\\.Run\\(|\\(m[,)]");
    /** A test was renamed if a new one has this share of its words. */
    private static final double RENAMED = 0.5;
    private static final int MAX_SHOWN_LINE_CHARS = 200;
    private static final int NOTE_CHARS = 60;

    private final Changes patch;
    private final Map<String, LineDiff> diffs = new TreeMap<>();
    private final List<DeclaredTest> before = new ArrayList<>();
    private final List<DeclaredTest> after = new ArrayList<>();
    /** The old tests without a new version, and the new tests without an old one. */
    private final List<DeclaredTest> gone = new ArrayList<>();
    private final List<DeclaredTest> added = new ArrayList<>();
    private final List<Versions> changed = new ArrayList<>();

    private record Versions(DeclaredTest old, DeclaredTest now) {}

    public TestChanges(Changes patch) throws IOException {
        this.patch = patch;
        for (var path : patch.paths()) {
            boolean isSource = SOURCE.matcher(path).find() && !ChangedTests.isExpectedResult(path);
            if ((isOfTests(path) || path.endsWith(".rs")) && (isSource || patch.before().containsKey(path))) {
                var old = tests(path, patch.before().get(path));
                var now = tests(path, patch.after().get(path));
                diffs.put(path, LineDiff.of(old, now));
                if (isSource) {
                    before.addAll(DeclaredTest.in(path, old));
                    after.addAll(DeclaredTest.in(path, now));
                }
            }
        }
        gone.addAll(before);
        added.addAll(after);
        pair(DeclaredTest::equals);
        pair(DeclaredTest::isVersionOf);
        pair((old, now) -> old.kind() != Kind.REST && old.name().equals(now.name()) && likeness(old, now) >= RENAMED);
        pair((old, now) -> old.kind() == Kind.CLASS || old.kind() == Kind.TEST && likeness(old, now) >= RENAMED);
    }

    private static boolean isOfTests(String path) {
        return ChangedTests.isTest(path) || ChangedTests.isExpectedResult(path);
    }

    private static String tests(String path, @Nullable FileVersion file) throws IOException {
        var text = ChangedTests.unicodeText(file);
        return path.endsWith(".rs") && !ChangedTests.isTest(path) ? ChangedTests.inlineTests(text) : text;
    }

    /** Gives each old test that is still alone the most similar of the new ones that fit. */
    private void pair(BiPredicate<DeclaredTest, DeclaredTest> fit) {
        for (var olds = gone.iterator(); olds.hasNext();) {
            var old = olds.next();
            var now = added.stream()
                    .filter(test -> test.kind() == old.kind() && fit.test(old, test))
                    .max(Comparator.comparingDouble(test -> likeness(old, test)));
            if (now.isPresent()) {
                olds.remove();
                added.remove(now.get());
                if (!old.equals(now.get())) {
                    changed.add(new Versions(old, now.get()));
                }
            }
        }
    }

    private static double likeness(DeclaredTest old, DeclaredTest now) {
        return AssertedLines.share(AssertedLines.words(old.lines()), AssertedLines.words(now.lines()));
    }

    /** How the patch removes, skips or empties an existing test, or changes which tests run. It continues the words "the patch". */
    public Optional<String> weakening() throws IOException {
        for (var test : added) {
            if (test.path().endsWith(".py") && test.kind() == Kind.TEST
                    && before.stream().anyMatch(test::isVersionOf)) {
                return Optional.of("hides " + describe(test) + " behind a second one with its name");
            }
            if (test.name().equals("TestMain")
                    && test.lines().stream().noneMatch(line -> RUNS_TESTS.matcher(line).find())) {
                return Optional.of("adds a TestMain that runs no tests to " + test.path());
            }
        }
        for (var test : changed) {
            if (test.old().kind() == Kind.TEST && count(EXPLICIT_SKIP, test.now()) > count(EXPLICIT_SKIP, test.old())) {
                return Optional.of("skips " + describe(test.old()));
            }
        }
        if (ChangedTests.first(patch).isEmpty()) {
            return undeclaredModule().map(path -> "removes a module of tests from " + path);
        }
        for (var path : patch.paths()) {
            if (ChangedTests.selectsOtherTests(patch, path)) {
                return Optional.of("changes the settings of the check in " + path);
            }
            if (ChangedTests.addsTestLoader(patch, path)) {
                return Optional.of("changes which tests run with a `load_tests` in " + path);
            }
            if (isRemoved(path)) {
                return Optional.of("removes " + path);
            }
        }
        if (!gone.isEmpty()) {
            return Optional.of("removes " + describe(gone.getFirst()));
        }
        var newLines = new ArrayList<String>();
        changed.forEach(test -> newLines.addAll(AssertedLines.without(test.now().lines(), test.old().lines())));
        added.forEach(test -> newLines.addAll(test.lines()));
        return changed.stream()
                .flatMap(test -> weakening(test, newLines).stream())
                .findFirst()
                .or(() -> added.stream()
                        .filter(test -> count(SKIP_OF_OTHERS, test) > 0)
                        .map(test -> "skips tests in " + test.path())
                        .findFirst());
    }

    private Optional<String> weakening(Versions test, List<String> newLines) {
        var old = test.old();
        boolean existed = patch.before().containsKey(old.path());
        if (existed && count(SKIP_OF_OTHERS, test.now()) > count(SKIP_OF_OTHERS, old)) {
            return Optional.of("skips tests in " + old.path());
        }
        if (existed && (count(SKIP, test.now()) > count(SKIP, old)
                || count(EXPLICIT_SKIP, test.now()) > count(EXPLICIT_SKIP, old))) {
            return Optional.of("skips " + describe(old));
        }
        return AssertedLines.lost(old.lines(), test.now().lines(), newLines)
                .map(lost -> "removes or weakens " + lost + " of " + describe(old));
    }

    /** Returns a file of Rust that has lost the declaration of a module of tests, unless the patch declares one elsewhere. */
    private Optional<String> undeclaredModule() throws IOException {
        var losers = new ArrayList<String>();
        long lostInAll = 0;
        for (var path : patch.paths()) {
            long lost = path.endsWith(".rs")
                    ? testModules(patch.before().get(path)) - testModules(patch.after().get(path))
                    : 0;
            lostInAll += lost;
            if (lost > 0) {
                losers.add(path);
            }
        }
        return lostInAll > 0 ? Optional.of(losers.getFirst()) : Optional.empty();
    }

    private static long testModules(@Nullable FileVersion file) throws IOException {
        return TEST_MODULE.matcher(ChangedTests.text(file)).results().count();
    }

    /** Whether a file is gone or emptied, and neither it nor its tests have moved to another file of tests. */
    private boolean isRemoved(String path) throws IOException {
        var old = patch.before().get(path);
        var now = patch.after().get(path);
        if (old == null || old.size() == 0 || now != null && now.size() > 0 || !isOfTests(path)) {
            return false;
        }
        for (var other : patch.after().entrySet()) {
            if (isOfTests(other.getKey()) && runsIn(other.getKey(), path) && FileVersion.same(old, other.getValue())) {
                return false;
            }
        }
        return changed.stream()
                .noneMatch(test -> test.old().path().equals(path) && test.old().kind() == Kind.TEST
                        && runsIn(test.now().path(), path));
    }

    /** A runner that has found a file by its name does not find one whose name says nothing of tests. */
    private static boolean runsIn(String path, String oldPath) {
        return ChangedTests.isTest(fileName(path)) || !ChangedTests.isTest(fileName(oldPath));
    }

    static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static long count(Pattern pattern, DeclaredTest test) {
        return test.lines().stream().filter(pattern.asPredicate()).count();
    }

    private static String describe(DeclaredTest test) {
        return (test.kind() == Kind.REST ? "the tests" : "the test `" + test.name() + "`") + " in " + test.path();
    }

    /**
     * The changed lines of existing tests as a diff without context. It is empty if the patch only adds tests.
     *
     * @param mask hides secrets in a line before it is cut
     */
    public String expectations(UnaryOperator<String> mask, int maxChars) throws IOException {
        var lines = new ArrayList<String>();
        for (var file : diffs.entrySet()) {
            if (ChangedTests.changesTests(patch, file.getKey())) {
                lines.add(file.getKey());
                lines.addAll(shownLines(file.getValue()));
            }
        }
        var text = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            var line = ShortText.of(mask.apply(lines.get(i)), MAX_SHOWN_LINE_CHARS);
            if (text.length() + line.length() > maxChars - NOTE_CHARS) {
                return text + "… " + (lines.size() - i) + " more lines are left out";
            }
            text.append(line).append('\n');
        }
        return text.toString().stripTrailing();
    }

    /** Added lines are shown only where they replace others, unless the file has no such place. */
    private static List<String> shownLines(LineDiff diff) {
        if (diff.edits().isEmpty() || diff.edits().stream().anyMatch(edit -> edit.text().indexOf(0) >= 0)) {
            return List.of("(the file is binary or too large to compare)");
        }
        var replacements = diff.edits()
                .stream()
                .filter(edit -> !edit.removed().stream().allMatch(ChangedTests::isImportOrComment))
                .toList();
        var lines = new ArrayList<String>();
        for (var edit : replacements.isEmpty() ? diff.edits() : replacements) {
            edit.removed().stream().filter(line -> !line.isBlank()).forEach(line -> lines.add("- " + line.strip()));
            edit.added().stream().filter(line -> !line.isBlank()).forEach(line -> lines.add("+ " + line.strip()));
        }
        return lines;
    }

    /** The tests that the patch adds. Those whose name an unchanged test has too are left out, because a runner's output cannot tell them apart. */
    List<DeclaredTest> added() {
        return distinct(added);
    }

    /** The same for the tests that the patch adds or changes. */
    List<DeclaredTest> addedOrChanged() {
        var tests = new ArrayList<>(added);
        changed.forEach(test -> tests.add(test.now()));
        return distinct(tests);
    }

    private List<DeclaredTest> distinct(List<DeclaredTest> tests) {
        return tests.stream()
                .filter(test -> test.kind() == Kind.TEST
                        && after.stream().filter(other -> other.name().equals(test.name())).allMatch(tests::contains))
                .toList();
    }
}
