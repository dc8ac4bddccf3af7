package io.claudeflow.swarm.jobs.fix;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Proposes the command that runs a project's tests, from the files at the top of the project. It reads files, and runs nothing. */
public final class UsualCheck {
    private static final int MAX_READ_BYTES = 1 << 20;
    private static final String ANY = "";
    /** The script that {@code npm init} writes only fails. */
    private static final String TEST_SCRIPT = "\"test\"\\s*:\\s*\"(?!echo \\\\\"Error: no test)";
    private static final String PYTHON_SETTINGS = "{pyproject.toml,setup.cfg,setup.py,tox.ini,requirements*.txt}";
    /** The first rule that fits a project decides. */
    private static final List<Rule> RULES = List.of(
            new Rule("Cargo.toml", ANY, "cargo test"),
            new Rule("go.mod", ANY, "go test ./..."),
            new Rule("mvnw", ANY, "./mvnw -q test"),
            new Rule("pom.xml", ANY, "mvn -q test"),
            new Rule("gradlew", ANY, "./gradlew test"),
            new Rule("build.gradle{,.kts}", ANY, "gradle test"),
            new Rule("uv.lock", "name = \"pytest\"", "uv run pytest -q"),
            new Rule("poetry.lock", "name = \"pytest\"", "poetry run pytest -q"),
            new Rule("{pytest.ini,pytest.toml,conftest.py}", ANY, "pytest -q"),
            new Rule(PYTHON_SETTINGS, "\\bpytest\\b", "pytest -q"),
            new Rule("package.json", TEST_SCRIPT, "npm test"),
            new Rule(".rspec", ANY, "bundle exec rspec"),
            new Rule("*.{sln,slnx,csproj}", ANY, "dotnet test"),
            new Rule("{Makefile,makefile,GNUmakefile}", "(?m)^test\\s*:(?!=)", "make test"),
            new Rule("manage.py", "django", "python3 manage.py test"),
            new Rule("test*.py", "\\bunittest\\b", "python3 -m unittest"),
            new Rule("{test_*.py,*_test.py,pyproject.toml,setup.py}", ANY, "pytest -q"));

    /**
     * @param files a glob for the names of files
     * @param content a regular expression that one of these files has to contain
     */
    private record Rule(String files, String content, String command) {
        boolean fits(Path folder) {
            try (var found = Files.newDirectoryStream(folder, files)) {
                for (var file : found) {
                    if (Files.isRegularFile(file) && Pattern.compile(content).matcher(beginning(file)).find()) {
                        return true;
                    }
                }
                return false;
            } catch (IOException | DirectoryIteratorException e) {
                // A file that cannot be read gives no proposal.
                return false;
            }
        }
    }

    private UsualCheck() {}

    /** Empty if no file in the folder tells how its tests run. */
    public static Optional<String> of(Path folder) {
        return RULES.stream().filter(rule -> rule.fits(folder)).map(Rule::command).findFirst();
    }

    private static String beginning(Path file) throws IOException {
        try (var content = Files.newInputStream(file)) {
            return new String(content.readNBytes(MAX_READ_BYTES), StandardCharsets.ISO_8859_1);
        }
    }
}
