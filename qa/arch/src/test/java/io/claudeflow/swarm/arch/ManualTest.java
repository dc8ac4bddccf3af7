package io.claudeflow.swarm.arch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Every address of a page leads somewhere: those in other pages, and those in the product's messages. */
class ManualTest {
    private static final Path ROOT = Path.of(System.getProperty("repository.root")).toAbsolutePath().normalize();
    private static final Path DOCS = ROOT.resolve("docs");
    private static final Path INDEX = DOCS.resolve("README.md");

    private static final Set<String> NOT_OURS = Set.of("target", "build", "node_modules", "__pycache__");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`]*`");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?![a-z]+:)([^)\\s]+)\\)");
    private static final Pattern PATH_OF_A_PAGE = Pattern.compile("(?<![\\w.-]/|[\\w-])docs/[\\w./-]+\\.md(#[\\w-]+)?");

    /** All files of the project, except those of tests. */
    private static final List<Path> FILES = new ArrayList<>();

    /** @param anchor empty if the address has none */
    private record Address(Path file, String anchor) {
        static Address of(Path from, String text) {
            var parts = text.split("#", 2);
            return new Address(parts[0].isEmpty() ? from : from.resolveSibling(parts[0]).normalize(),
                    parts.length == 1 ? "" : parts[1]);
        }

        boolean exists() {
            return Files.exists(file) && (anchor.isEmpty() || anchors(file).contains(anchor));
        }

        @Override
        public String toString() {
            return ROOT.relativize(file) + (anchor.isEmpty() ? "" : "#" + anchor);
        }
    }

    @BeforeAll
    static void find() throws IOException {
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                var name = folder.getFileName().toString();
                boolean hidden = name.startsWith(".") && !Set.of(".ci", ".github").contains(name);
                boolean skipped = hidden || NOT_OURS.contains(name) || folder.endsWith("src/test");
                return skipped && !folder.equals(ROOT) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile()) {
                    FILES.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    @Test
    void everyRelativeLinkLeadsToAFileAndItsHeading() {
        assertTrue(pages().mapToLong(page -> links(page).size()).sum() > 500, "too few links were found");
        assertEquals(List.of(),
                pages().flatMap(page -> links(page).stream()
                        .filter(link -> !link.exists())
                        .map(link -> ROOT.relativize(page) + " links to " + link)).toList());
    }

    @Test
    void everyPageThatTheProductNamesExists() {
        var dead = new ArrayList<String>();
        int seen = 0;
        // The baseline of qa/compat has the texts of the last release.
        for (var file : FILES.stream()
                .filter(one -> !isPage(one) && !one.startsWith(ROOT.resolve("qa/compat")))
                .toList()) {
            for (var match : PATH_OF_A_PAGE.matcher(text(file)).results().toList()) {
                seen++;
                if (!Address.of(ROOT.resolve("README.md"), match.group()).exists()) {
                    dead.add(ROOT.relativize(file) + " names " + match.group());
                }
            }
        }
        assertTrue(seen > 20, "only " + seen + " addresses were found");
        assertEquals(List.of(), dead);
    }

    @Test
    void theIndexListsEveryPage() {
        var listed = links(INDEX).stream().map(Address::file).toList();
        var records = DOCS.resolve("internals/adr");
        assertEquals(List.of(),
                pages().filter(page -> page.startsWith(DOCS) && !page.equals(INDEX))
                        .filter(page -> !listed.contains(page.startsWith(records) ? records : page))
                        .toList());
    }

    private static boolean isPage(Path file) {
        return file.toString().endsWith(".md");
    }

    private static Stream<Path> pages() {
        return FILES.stream().filter(ManualTest::isPage);
    }

    private static List<Address> links(Path page) {
        return RELATIVE_LINK.matcher(CODE_SPAN.matcher(prose(page)).replaceAll(""))
                .results()
                .map(link -> Address.of(page, link.group(1)))
                .toList();
    }

    /** The anchors that GitHub makes of the headings, in their order. */
    private static List<String> anchors(Path page) {
        return HEADING.matcher(prose(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("(?U)[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static String prose(Path page) {
        return CODE_BLOCK.matcher(text(page)).replaceAll("");
    }

    /** Also reads binary files, with replacement characters. */
    private static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
