package io.claudeflow.swarm.kit.text;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NativeDigestTest {
    @ParameterizedTest
    @ValueSource(strings = {"SHA-1", "SHA-256"})
    void itGivesTheDigestsOfJavaAndCanBeUsedAgain(String algorithm) throws NoSuchAlgorithmException {
        var content = new byte[(3 << 20) + 7];
        new Random(1).nextBytes(content);
        var expected = MessageDigest.getInstance(algorithm);
        var digest = NativeDigest.of(algorithm, content.length);

        digest.update(content[0]);
        digest.update(content, 1, 0);
        digest.update(content, 1, content.length - 1);

        assertArrayEquals(expected.digest(content), digest.digest());
        assertArrayEquals(expected.digest(), digest.digest());
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHA-1", "SHA-256"})
    void anySlicesOfAnyContentGiveTheDigestOfJava(String algorithm) throws NoSuchAlgorithmException {
        var random = new Random(2);
        var content = new byte[1 << 16];
        var expected = MessageDigest.getInstance(algorithm);
        var digest = NativeDigest.of(algorithm, Long.MAX_VALUE);
        for (int round = 0; round < 500; round++) {
            random.nextBytes(content);
            for (int slices = random.nextInt(5); slices > 0; slices--) {
                int length = random.nextInt(1 << random.nextInt(16));
                int offset = random.nextInt(content.length - length);
                expected.update(content, offset, length);
                digest.update(content, offset, length);
            }
            assertArrayEquals(expected.digest(), digest.digest(), "round " + round);
        }
    }
}
