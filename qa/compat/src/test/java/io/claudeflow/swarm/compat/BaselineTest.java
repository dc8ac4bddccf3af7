package io.claudeflow.swarm.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Programs and manifests that were written for a release in qa/compat/baseline still work. */
@Timeout(120)
class BaselineTest {
    private static final Path ROOT = Path.of(System.getProperty("repository.root", "../.."));
    private static final Path BASELINES = ROOT.resolve("qa/compat/baseline");
    private static final String EXCEPTIONS = "qa/compat/exceptions.txt";
    private static final String HEADER = "# The public API of one release, written by qa/compat/add-baseline. Do not edit it.\n";
    private static final String ADVICE = """
            Restore what was removed and mark it as deprecated, or accept again what the releases accepted.
            If a change is deliberate or harmless, copy its line to %s below a reason,
            and describe what users must do in docs/operating/upgrading/unreleased.md.""".formatted(EXCEPTIONS);

    private static final Map<String, Surface> RELEASES = new TreeMap<>();
    /** Each breaking change with the releases that it affects. */
    private static final Map<String, List<String>> BREAKS = new TreeMap<>();

    @BeforeAll
    static void compare() throws Exception {
        var current = PublicApi.of(ROOT);
        var added = System.getProperty("baseline.add");
        if (added != null) {
            var file = BASELINES.resolve(added + ".txt");
            assertFalse(Files.exists(file), file + " exists, and a release does not change; name a new release");
            Files.writeString(file, HEADER + current.text());
        }
        for (var file : PublicApi.files(BASELINES, ".txt")) {
            RELEASES.put(file.getFileName().toString().replaceFirst("\\.txt$", ""),
                    Surface.parse(Files.readString(file)));
        }
        RELEASES.forEach((release, surface) -> Comparison.breaks(surface, current)
                .forEach(finding -> BREAKS.computeIfAbsent(finding, _ -> new ArrayList<>()).add(release)));
    }

    private static AcceptedBreaks accepted() throws IOException {
        return AcceptedBreaks.parse(Files.readString(ROOT.resolve(EXCEPTIONS)));
    }

    @Test
    void nothingIsRemovedOrNarrowed() throws IOException {
        var accepted = accepted();
        var byReleases = new TreeMap<String, String>();
        BREAKS.forEach((finding, releases) -> {
            if (!accepted.accepts(finding)) {
                byReleases.merge(String.join(" and ", releases), finding + "\n", String::concat);
            }
        });
        var message = new StringBuilder();
        byReleases.forEach((releases, findings) -> message
                .append("\nThese changes break users of %s:\n%s".formatted(releases, findings)));
        assertTrue(byReleases.isEmpty(), message + "\n" + ADVICE);
    }

    @Test
    void everyExceptionIsNeeded() throws IOException {
        assertEquals(List.of(), accepted().unused(BREAKS.keySet()), "delete these lines from " + EXCEPTIONS);
    }

    @Test
    void everyBaselineCoversAllParts() {
        assertFalse(RELEASES.isEmpty(), BASELINES + " has no baseline");
        RELEASES.forEach((release, surface) -> {
            for (var part : List.of("java api.", "java mesh.", "grpc ", "crd ", "http ")) {
                assertTrue(surface.elements().keySet().stream().anyMatch(name -> name.startsWith(part)),
                        "the baseline of " + release + " has no element that begins with '" + part + "'");
            }
        });
    }
}
