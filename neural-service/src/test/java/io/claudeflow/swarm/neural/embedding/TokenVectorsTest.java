package io.claudeflow.swarm.neural.embedding;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.EmbeddingSettings.Pooling;
import org.junit.jupiter.api.Test;

class TokenVectorsTest {
    /** Tokens of two dimensions, between two marks of (1, 1). */
    private static TokenVectors text(float... tokens) {
        var all = new float[tokens.length + 4];
        System.arraycopy(tokens, 0, all, 2, tokens.length);
        all[0] = all[1] = all[all.length - 2] = all[all.length - 1] = 1;
        return new TokenVectors(Tensor.of("out", all, 1, all.length / 2, 2));
    }

    @Test
    void theVectorOfATextIncludesItsMarksAndHasLengthOne() {
        assertArrayEquals(new float[]{0.6f, 0.8f}, text(1, 2).pooled(Pooling.MEAN), 1e-6f);
        assertArrayEquals(new float[2], text(-2, -2).pooled(Pooling.MEAN));
    }

    @Test
    void aTextThatIsNearAllTokensBeatsOneThatHasHalfOfThem() {
        var query = text(1, 0, 0, 1);

        assertEquals(1, query.foundIn(text(0, 3, -1, -1, 2, 0)), 1e-6);
        assertEquals(Math.sqrt(0.6 * 0.8), query.foundIn(text(3, 4)), 1e-6);
        assertEquals(Math.sqrt(0.05), query.foundIn(text(1, 0)), 1e-6);
    }

    @Test
    void shortVectorsCountLess() {
        assertEquals(Math.pow(0.05, 0.1), text(9, 0, 0, 1).foundIn(text(1, 0)), 1e-6);
    }

    @Test
    void emptyTextsAndVectorsGiveNumbers() {
        assertEquals(0, text().foundIn(text(1, 0)));
        assertEquals(0, text(0, 0).foundIn(text(1, 0)));
        assertEquals(0.05, text(1, 0).foundIn(text()), 1e-6);
        assertEquals(0.05, text(1, 0, 0, 0).foundIn(text(0, 0)), 1e-6);
    }
}
