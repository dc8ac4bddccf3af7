package io.claudeflow.swarm.mesh.memory;

import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;

/** What agents and gateways agree on about the recognised texts of pictures, which are kept beside the results of items. */
public final class StoredRecognition {
    /** An agent reads and writes a recognition at {@code PATH/UID/KEY}. The key is a SHA-256 that only the picture's bytes give. */
    public static final String PATH = "/v1/recognitions";

    /** Raise the number when pictures are rendered or read in another way, so that they are read again. */
    private static final String VERSION = "1 " + RecognitionApi.DETECTION_MODEL + " "
            + RecognitionApi.RECOGNITION_MODEL;

    private StoredRecognition() {}

    /**
     * Returns the URL path of a picture's recognition.
     *
     * @param owner the task for which an agent asks. A person may give any name
     * @param modelDigest identifies the declared models for text recognition; empty: the built-in models are used
     * @param identity a text that is equal for equal pictures
     */
    public static String path(String owner, String modelDigest, String identity) {
        return PATH + "/" + owner + "/" + Sha256.hex(VERSION + " " + modelDigest + identity);
    }
}
