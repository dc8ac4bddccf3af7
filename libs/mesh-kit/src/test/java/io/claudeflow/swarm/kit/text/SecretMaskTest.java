package io.claudeflow.swarm.kit.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskTest {
    @ParameterizedTest
    @ValueSource(strings = {"plain-t0ken", "it's \"a\" $ecret\\", "tab\tand grüße",
        "-----BEGIN KEY-----\nMIIEvQ'IBADANB\n-----END KEY-----\n", "a b&c=d/e"})
    void nothingOfASecretSurvivesTheTraceOfAShell(String secret) throws IOException {
        var mask = new SecretMask(Map.of("S", secret));
        for (var locale : List.of("C", "C.UTF-8")) {
            var bash = new ProcessBuilder("bash", "-c",
                    "s=$(cat; echo .); s=${s%.}; set -x; echo \"<$s>\"; printf %s \"$s\" | base64 -w0")
                    .redirectErrorStream(true);
            bash.environment().put("LC_ALL", locale);
            var process = bash.start();
            try (var in = process.getOutputStream()) {
                in.write(secret.getBytes(StandardCharsets.UTF_8));
            }
            var masked = mask.on(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            assertEquals("", masked.replaceAll("echo|printf %s|base64 -w0|\\\\n|[-+*<>'$=\\s]", ""), masked);
            assertTrue(masked.contains("***"));
        }
    }

    @Test
    void aStreamIsMaskedAsAWholeTextWhereverItIsCut() {
        var mask = new SecretMask(Map.of("A", "abab", "B", "ababcc", "C", "ü1"));
        var random = new SplittableRandom(1);
        for (int run = 0; run < 2_000; run++) {
            var text = random.ints(30, 0, 7)
                    .mapToObj(List.of("ab", "ab", "c", "cc", "ü", "1", "\n")::get)
                    .collect(Collectors.joining());
            var bytes = text.getBytes(StandardCharsets.UTF_8);
            var filter = mask.filter();
            var passed = new ByteArrayOutputStream();
            for (int at = 0; at < bytes.length;) {
                int count = Math.min(bytes.length - at, random.nextInt(1, 9));
                passed.writeBytes(filter.next(Arrays.copyOfRange(bytes, at, at + count), count));
                at += count;
            }
            passed.writeBytes(filter.end());
            assertEquals(mask.on(text), passed.toString(StandardCharsets.UTF_8));
            assertEquals(mask.variablesIn(text), filter.found());
        }
    }

    @Test
    void aTokenThatIsCutOffIsMaskedButNotTheBeginningOfAnAddress() {
        var mask = SecretMask.ofValues(List.of(new SecretMask.Value("", "sk-dummy-a1b2c3d4e5f6g7h8i9j0"),
                new SecretMask.Value("", "https://example.org/a1b2c3d4e5f6g7")));

        assertEquals("KEY=***\n***… sk-dummy-other https://example.org/",
                mask.on("KEY=sk-dummy-a1b2c3d4e5f\nsk-dummy-a1b2c3d4… sk-dummy-other https://example.org/"));
    }

    @Test
    void wholeLinesAreNotHeldBackAndBlankSecretsMaskNothing() {
        assertEquals(3,
                new SecretMask(Map.of("S", "secret")).filter().next("se\n".getBytes(StandardCharsets.UTF_8), 3).length);
        assertEquals("a b Cg", new SecretMask(Map.of("A", "", "B", " ")).on("a b Cg"));
    }

    @Test
    void base64IsMaskedWhenItWrapsOrHasOtherTextAroundIt() {
        var random = new SplittableRandom(2);
        for (int length = 8; length < 300; length++) {
            var secret = random.ints(length, '!', '~').mapToObj(Character::toString).collect(Collectors.joining());
            var mask = new SecretMask(Map.of("KEY", secret));
            for (int width : List.of(64, 76)) {
                var masked = mask.on(Base64.getMimeEncoder(width, new byte[]{'\n'})
                        .encodeToString((secret + "\n").getBytes(StandardCharsets.UTF_8)));
                assertTrue(masked.replaceAll("[*=\n]", "").length() < 4, masked);
            }
            var both = mask
                    .on(Base64.getMimeEncoder().encodeToString(("user:" + secret).getBytes(StandardCharsets.UTF_8)));
            assertFalse(Pattern.compile("[\\w+/]{10}").matcher(both).find(), both);
            var basic = mask.on(Base64.getEncoder()
                    .encodeToString(("user:".substring(length % 5) + secret).getBytes(StandardCharsets.UTF_8)));
            assertTrue(basic.matches(".{0,8}\\*{3}.?=*"), basic);
        }
    }
}
