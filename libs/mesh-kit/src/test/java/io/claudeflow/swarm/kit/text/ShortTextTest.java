package io.claudeflow.swarm.kit.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ShortTextTest {
    @Test
    void onlyALongerTextGetsAnEllipsis() {
        assertEquals("abc", ShortText.of("abc", 3));
        assertEquals("abc…", ShortText.of("abcd", 3));
    }

    @Test
    void anEmojiAtTheLimitStaysWhole() {
        assertEquals("ab😀", ShortText.of("ab😀", 3));
        assertEquals("ab😀…", ShortText.of("ab😀d", 3));
    }
}
