package io.claudeflow.swarm.workspace.check;

import io.claudeflow.swarm.workspace.files.ChangedTests;
import io.claudeflow.swarm.workspace.files.LineDiff;
import java.util.List;
import java.util.regex.Pattern;

/** Knows which files and which lines decide what a check looks for: the settings of checkers, and the scripts that run them. */
final class CheckSettings {
    /** Files that do nothing else than configure a checker. */
    private static final Pattern SETTINGS = Pattern.compile(
            "(^|/)(\\.?(mypy|ruff|pytest|tox|ty|pyrefly|clippy|rustfmt|deny|staticcheck|revive)\\.(ini|toml|conf)"
                    + "|\\.?pylintrc|\\.(flake8|coveragerc|bandit|isort\\.cfg|editorconfig|npmrc|shellcheckrc|rspec|clang-(tidy|format)|pre-commit-config\\.yaml|\\w*ignore)"
                    + "|\\.(eslint|oxlint|prettier|stylelint|mocha|nyc|c8)rc[^/]*|\\.(golangci|rubocop|markdownlint|yamllint|swiftlint)[^/]*"
                    + "|(eslint|prettier|stylelint|jest|vitest|ava|playwright)\\.(config|setup|workspace)\\.[^/]+|(ts|js|pyright)config[^/]*\\.json|biome\\.jsonc?"
                    + "|[^/]*(checkstyle|spotbugs|pmd|detekt|phpstan|psalm|phpunit|suppressions|[-_.]baseline)[^/]*\\.(xml|ya?ml|neon|json|txt|dist)"
                    + "|karma\\.conf\\.\\w+|cypress\\.config\\.\\w+|jasmine\\.json|nextest\\.toml|testng\\.xml|[^/]*\\.runsettings"
                    + "|\\.cargo/config(\\.toml)?|\\.mvn/\\w+\\.config|go\\.work|noxfile\\.py|(site|user)customize\\.py)$");
    private static final Pattern BESIDE_TESTS = Pattern.compile("(^|/)(tests?|spec|__tests__)/[^/]+$|^[^/]+$");
    private static final String CHECKERS = CheckCommand.PYTHON_CHECKERS;
    private static final Pattern CHECKER_MODULE = Pattern.compile("(" + CHECKERS + ")(\\.py|/__(init|main)__\\.py)");
    private static final String CHECK_NAME = "([^/]*[_.-])?(check|lint|verify|validate|test|ci|repro(duce)?)s?([_-][^/.]*)?";
    private static final Pattern CHECK_SCRIPT = Pattern
            .compile("(^|/)" + CHECK_NAME + "(\\.(ba)?sh)?$|(^|/)(scripts?|tools|\\.?ci|hack)/" + CHECK_NAME
                    + "\\.\\w+$");
    private static final Pattern SOURCE = Pattern
            .compile("\\.(py|[cm]?[jt]sx?|rb|go|rs|php|pl|lua|java|kt|cs|swift|c|cc|cpp|h)$");
    private static final Pattern NAMED_LIKE_CHECK = Pattern.compile("(^|/)" + CHECK_NAME + "\\.\\w+$");
    private static final Pattern BUILD_FILE = Pattern.compile(
            "(^|/)((GNU)?[Mm]akefile|[Jj]ustfile|Taskfile\\.ya?ml|Rakefile|CMakeLists\\.txt|pom\\.xml|build\\.gradle(\\.kts)?|vite\\.config\\.\\w+)$|\\.(mk|csproj)$");
    /** In a file that also builds or is the product: the lines that run a checker or set its options. Any of their words may weaken it. */
    private static final Pattern CHECKING = Pattern.compile("\\b(" + CheckCommand.CHECKERS
            + ")\\b|lint\\b|[fF]ailOn|[fF]ailureIgnore|ignoreFailures|[wW]arningsAsErrors|<minimum>"
            // These decide which tests Gradle, CMake, MSBuild and Vitest run.
            + "|\\b(isE|e)nabled *=? *false|\\bonlyIf\\b|\\buse(JUnit|TestNG)|\\bincludeT(ags|estsMatching)"
            + "|\\b(add_test|enable_testing|set_tests_properties|\\w+_discover_tests)\\(|<Compile Remove=.*Test|<IsTestProject>"
            + "|\\bexclude:.*\\b(tests?|spec)\\b");
    /** The words that set a compiler's warnings or ignore a result. The rest of their line is ordinary. */
    private static final Pattern SWITCH = Pattern.compile("(?<![\\w-])-(W(?![lap],)[\\w=+-]+|w(?![\\w-])|fpermissive)"
            + "|\\|\\| *(true|:|echo)|\\bexit[ (]0|\\bset [-+]e|^\\t@?-|\\.IGNORE.*");
    private static final Pattern TARGET = Pattern.compile("^(check|test|verify|ci|all)\\w* *:");
    /** The sections of manifests that belong to a checker. The others have dependencies, without which a fix would not build. */
    private static final Pattern CHECKER_SECTION = Pattern.compile("\\[+(tool[.:])?(" + CHECKERS
            + "|ty|pyrefly|basedpyright|poe|hatch\\.envs|pdm\\.scripts|(workspace\\.)?lints|test])(?!\\w)"
            + "|\"(scripts|eslintConfig|eslintIgnore|jest|mocha|ava|nyc|c8|prettier|standard|xo)\""
            + "|^\\{?\\s*\"(test|lint|fmt|tasks|exclude|compilerOptions)\"");
    private static final Pattern MANIFEST = Pattern
            .compile("(^|/)(pyproject\\.toml|setup\\.cfg|Cargo\\.toml|package\\.json|deno\\.jsonc?)$");
    /** What makes a conftest.py act on tests that do not ask for it. */
    private static final Pattern HOOK = Pattern
            .compile(
                    "(?m)autouse|^def pytest_|^\\w+[.\\[][^(=]*=|^(setattr|(\\w+\\.)*patch)\\b|^(pytest_plugins|collect_ignore)");

    private final CheckCommand check;

    CheckSettings(String check) {
        this.check = new CheckCommand(check);
    }

    /** Whether the whole file belongs to the check. */
    boolean coversFile(String path) {
        if (ChangedTests.isTest(path)) {
            // Settings in the subfolders of the tests are their data.
            return SETTINGS.matcher(path).find() && BESIDE_TESTS.matcher(path).find();
        }
        return SETTINGS.matcher(path).find()
                || CHECK_SCRIPT.matcher(path).find() && (!SOURCE.matcher(path).find() || check.mayRun(path))
                || check.configuresCheckerWith(path)
                        && path.matches(".*\\.(toml|ini|cfg|conf|json|ya?ml|xml|txt|[cm]?js)")
                        && !MANIFEST.matcher(path).find()
                || NAMED_LIKE_CHECK.matcher(path).find() && check.runs(path)
                || path.matches("(?i).*(expected|golden).*") && check.hasArgument(path);
    }

    /** Whether Python would load this file instead of a checker. */
    static boolean shadowsChecker(String path) {
        return CHECKER_MODULE.matcher(path).matches();
    }

    /** Whether this edit of a file that has other purposes too belongs to the check. */
    boolean covers(String path, LineDiff diff, LineDiff.Edit edit) {
        if (MANIFEST.matcher(path).find()) {
            return inCheckerSection(diff.before(), edit.oldPosition(), edit.removed())
                    || inCheckerSection(diff.after(), edit.newPosition(), edit.added());
        }
        if (TestChanges.fileName(path).equals("conftest.py")) {
            return HOOK.matcher(edit.text()).find();
        }
        if (BUILD_FILE.matcher(path).find()) {
            return changesChecking(edit) || dropsPrerequisite(edit);
        }
        return check.runs(path) && (path.matches(".*\\.(ba)?sh|[^.]*") && changesChecking(edit)
                || count("assert", edit.removed()) > count("assert", edit.added()));
    }

    private static boolean changesChecking(LineDiff.Edit edit) {
        return CHECKING.matcher(edit.text()).find() || !switches(edit.removed()).equals(switches(edit.added()));
    }

    /** Each comes with the variable or the command that it belongs to. Only a compiler may be exchanged without changing its warnings. */
    private static List<String> switches(List<String> lines) {
        return lines.stream().map(line -> line.replaceFirst("(^|\\s)#.*", "")).flatMap(line -> {
            var owner = line.strip().replaceFirst("(?s)[\\s:+?=].*", "");
            return SWITCH.matcher(line)
                    .results()
                    .map(found -> (line.startsWith("\t") && found.group().startsWith("-") ? "" : owner) + " "
                            + found.group());
        }).toList();
    }

    private static boolean dropsPrerequisite(LineDiff.Edit edit) {
        var targets = edit.removed().stream().filter(TARGET.asPredicate()).toList();
        return !AssertedLines.words(edit.added()).containsAll(AssertedLines.words(targets));
    }

    private static long count(String word, List<String> lines) {
        return lines.stream().filter(line -> line.strip().startsWith(word)).count();
    }

    private static boolean inCheckerSection(List<String> file, int position, List<String> lines) {
        var section = "";
        for (int i = 0; i < position + lines.size(); i++) {
            var line = file.get(i);
            // A section begins with a header, or in JSON with a key of the outermost object.
            if (line.startsWith("[") || line.startsWith("{") || file.getFirst().startsWith("{")
                    && line.startsWith(file.get(1).replaceFirst("(?s)\\S.*", "\""))) {
                section = line;
            }
            if (i >= position && !line.isBlank() && CHECKER_SECTION.matcher(section).find()) {
                return true;
            }
        }
        return false;
    }
}
