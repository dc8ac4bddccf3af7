package io.claudeflow.swarm.operator.mesh.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MarkdownTest {
    @ParameterizedTest
    @ValueSource(strings = {"closes #3", "Fixes acme/shop#3", "fixes GH-3", "Closes https://host/a/b/-/issues/3",
        "cc @all", "a\n/close", "a\r  /merge", "```\n# heading", "````", "<!-- swarm: begin -->"})
    void textFromOthersHasNothingThatAServerActsOn(String text) {
        var block = Markdown.block(text);
        var inside = block.substring("```text\n".length(), block.length() - "\n```".length());
        assertFalse(Pattern.compile("(?m)#3|GH-3|issues/3|@all|^ */|```|<!--").matcher(inside).find(), inside);
        assertEquals(text.replace('\r', '\n'), inside.replace("\u200B", ""));
    }

    @Test
    void coloursAreRemoved() {
        assertEquals("```text\n8 passed\n```", Markdown.block("\u001B[1;32m8 passed\u001B[0m"));
    }

    @Test
    void aTitleIsSafeAsTheMessageOfACommit() {
        assertEquals("skip ci Fixes 3 for ann, größer", Markdown.title("[skip ci] Fixes #3 for @ann, größer\n/close"));
    }

    @Test
    void whatPeopleAddToADescriptionStays() {
        assertEquals("Before\nnew $1\nAfter",
                Description.merged("Before\n<!-- swarm: begin -->old<!-- swarm: end a-1 -->\nAfter", "new $1"));
    }

    @ParameterizedTest
    @CsvSource({".github/workflows/a.yml, true", ".github, true", ".GitHub/actions/a/b.js, true",
        "ci/a.gitlab-ci.yml, true", "Jenkinsfile.release, true", ".woodpecker.yaml, true", ".github/CODEOWNERS, false",
        "src/workflows/a.yml, false"})
    void definitionsOfCiAreKnownByTheirPaths(String path, boolean definesCi) {
        assertEquals(definesCi, CiFiles.matches(path));
    }
}
