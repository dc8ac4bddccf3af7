package io.claudeflow.swarm.neural.recognition;

/** Turns the bytes of a picture's file into grey pixels. */
public interface PictureDecoder {
    /**
     * A decoded picture, and the size that its file states.
     *
     * @param step the picture has every {@code step}th pixel of every {@code step}th row of the file
     */
    record Decoded(GreyImage picture, int width, int height, int step) {}

    /** Blocks. Throws UnreadablePicture. */
    Decoded decode(byte[] file);
}
