package io.claudeflow.swarm.mesh.neural;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.ErrorCode.Blame;

/**
 * The neural service's text recognition over HTTP. A POST to {@link #PATH} has the bytes of one picture as its body, and is answered with a
 * {@link Recognition}. Besides the codes of this class, a request can fail with TooLarge (413) for a long body, with Exhausted (429) or Unavailable (503) if the
 * service is busy or starting, and with DeadlineExceeded (504).
 */
public final class RecognitionApi {
    public static final String PATH = "/v1/recognitions";
    public static final int MAX_PICTURE_BYTES = 32 << 20;

    /** The built-in model of type {@code text-detection}, which finds the lines. */
    public static final String DETECTION_MODEL = "pp-ocrv6-small-det";
    /** The built-in model of type {@code text-recognition}, which reads the lines. */
    public static final String RECOGNITION_MODEL = "pp-ocrv6-small-rec";

    /** Status 409: a model has no version, because its file cannot be fetched or is invalid. The message gives the reason. */
    public static final ErrorCode MODEL_NOT_LOADED = new ErrorCode("ModelNotLoaded", Blame.USER);
    /** Status 503: a model is still being fetched after the request has waited for up to 5 seconds. The same request may succeed later. */
    public static final ErrorCode MODEL_LOADING = new ErrorCode("ModelLoading", Blame.RESOURCE);
    /** Status 422: the body is no picture in a known format, is damaged, or has too many pixels. The message says which. */
    public static final ErrorCode UNREADABLE_PICTURE = new ErrorCode("UnreadablePicture", Blame.USER);

    private RecognitionApi() {}
}
