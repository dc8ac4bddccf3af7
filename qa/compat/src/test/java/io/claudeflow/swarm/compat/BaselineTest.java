package io.claudeflow.swarm.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Programs and manifests that were written for the last release, whose API is in qa/compat/baseline, still work. */
@Timeout(120)
class BaselineTest {
    private static final Path ROOT = Path.of(System.getProperty("repository.root", "../.."));
    private static final Path BASELINES = ROOT.resolve("qa/compat/baseline");
    private static final String EXCEPTIONS = "qa/compat/exceptions.txt";
    private static final String HEADER = "# The public API of one release, written by qa/compat/add-baseline. Do not edit it.\n";
    private static final String ADVICE = """
            Restore what was removed, or accept again what the release accepted.
            If a change is deliberate or harmless, copy its line to %s below a reason,
            and describe what users must do in docs/operating/upgrading/unreleased.md.""".formatted(EXCEPTIONS);

    private static Surface released = new Surface();
    private static List<String> breaks = List.of();

    @BeforeAll
    static void compare() throws IOException {
        var current = PublicApi.of(ROOT);
        var added = System.getProperty("baseline.add");
        if (added != null) {
            var file = BASELINES.resolve(added + ".txt");
            assertFalse(Files.exists(file), file + " exists, and a release does not change; name a new release");
            Files.delete(baseline());
            Files.writeString(file, HEADER + current.text());
        }
        released = Surface.parse(Files.readString(baseline()));
        breaks = Comparison.breaks(released, current);
    }

    private static Path baseline() throws IOException {
        var files = PublicApi.files(BASELINES, ".txt");
        assertEquals(1, files.size(), BASELINES + " must have exactly one file, the baseline of the last release");
        return files.getFirst();
    }

    private static AcceptedBreaks accepted() throws IOException {
        return AcceptedBreaks.parse(Files.readString(ROOT.resolve(EXCEPTIONS)));
    }

    @Test
    void nothingIsRemovedOrNarrowed() throws IOException {
        var accepted = accepted();
        var findings = breaks.stream().filter(finding -> !accepted.accepts(finding)).toList();
        assertTrue(findings.isEmpty(),
                "These changes break users of the last release:\n" + String.join("\n", findings) + "\n\n" + ADVICE);
    }

    @Test
    void everyExceptionIsNeeded() throws IOException {
        assertEquals(List.of(), accepted().unused(breaks), "delete these lines from " + EXCEPTIONS);
    }

    @Test
    void theBaselineCoversAllParts() {
        for (var part : List.of("bus ", "grpc ", "crd ", "http ")) {
            assertTrue(released.elements().keySet().stream().anyMatch(name -> name.startsWith(part)),
                    "the baseline has no element that begins with '" + part + "'");
        }
    }
}
