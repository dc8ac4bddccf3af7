package io.claudeflow.swarm.neural.model;

/**
 * How an embedding model reads a text, and how the vectors of its tokens become one.
 *
 * @param mostTokens where a text is cut, with the special tokens
 */
public record EmbeddingSettings(Vocabulary vocabulary, int mostTokens, Pooling pooling) {
    /** For what a model's files do not say, and for versions that were stored without settings. */
    public static final EmbeddingSettings DEFAULT = new EmbeddingSettings(Vocabulary.VOCAB_TXT, 256, Pooling.MEAN);

    /** The kinds of files that describe a tokenizer, the preferred one first. */
    public enum Vocabulary {
        TOKENIZER_JSON,
        VOCAB_TXT;

        public String file() {
            return this == TOKENIZER_JSON ? "tokenizer.json" : "vocab.txt";
        }
    }

    public enum Pooling {
        MEAN,
        FIRST_TOKEN
    }
}
