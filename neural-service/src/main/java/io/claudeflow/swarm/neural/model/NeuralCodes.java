package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.ErrorCode.Blame;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import io.claudeflow.swarm.neural.work.Deadline;

/** The neural service's own error codes. */
public final class NeuralCodes {
    /** A file is no ONNX model, or does not fit its type. */
    public static final ErrorCode INVALID_MODEL = new ErrorCode("InvalidModel", Blame.USER);
    /** A model has no version, because its file cannot be fetched or is invalid. */
    public static final ErrorCode MODEL_NOT_LOADED = RecognitionApi.MODEL_NOT_LOADED;
    /** A model cannot compute a result for an input of the right shape. */
    public static final ErrorCode INFERENCE_FAILED = new ErrorCode("InferenceFailed", Blame.USER);
    /** The request conflicts with the state of the model or its training. */
    public static final ErrorCode CONFLICT = new ErrorCode("Conflict", Blame.USER);
    public static final ErrorCode DEADLINE_EXCEEDED = Deadline.EXCEEDED;
    public static final ErrorCode VOLUME_FAILED = new ErrorCode("VolumeFailed", Blame.RESOURCE);

    private NeuralCodes() {}
}
