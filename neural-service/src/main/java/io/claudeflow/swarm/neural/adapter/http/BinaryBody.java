package io.claudeflow.swarm.neural.adapter.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.Limits;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** A body in the protocol's extension {@code binary_tensor_data}: JSON, and then the bytes of tensors in the order in which it lists them. */
final class BinaryBody {
    /** The parameter of a tensor that has the number of its bytes. */
    static final String SIZE = "binary_data_size";
    private static final String JSON_LENGTH = "Inference-Header-Content-Length";

    private final Buffer body;
    private final int jsonLength;
    private int position;

    /** Without the extension's header, the whole body is JSON. Throws Invalid. */
    BinaryBody(Endpoint.Request request) {
        body = request.body();
        var header = request.headers().get(JSON_LENGTH);
        if (header != null && !(header.matches("[0-9]{1,9}") && Integer.parseInt(header) <= body.length())) {
            throw Limits.invalid(JSON_LENGTH,
                    "has to be the length of the JSON, which is at most the body's " + body.length() + " bytes");
        }
        jsonLength = header == null ? body.length() : Integer.parseInt(header);
        position = jsonLength;
    }

    Buffer json() {
        return jsonLength == body.length() ? body : body.slice(0, jsonLength);
    }

    /** Returns the bytes of the next tensor. Throws Invalid. */
    byte[] next(String field, JsonNode size) {
        int left = body.length() - position;
        if (!size.isInt() || size.intValue() < 0 || size.intValue() > left) {
            throw Limits.invalid(field + ".parameters." + SIZE,
                    "is " + JsonFields.shown(size) + ", but " + left + " bytes are left after the JSON");
        }
        position += size.intValue();
        return body.getBytes(position - size.intValue(), position);
    }

    /** Throws Invalid if bytes are left over. */
    void finish() {
        if (position < body.length()) {
            throw Limits.invalid("body",
                    "has " + (body.length() - position) + " bytes after the JSON that belong to no input");
        }
    }

    /** A response with these tensors after its JSON; plain JSON if there are none. */
    static HttpReply reply(Object json, List<Tensor> binary) {
        var plain = HttpReply.json(200, json);
        if (binary.isEmpty()) {
            return plain;
        }
        var whole = plain.body().copy();
        binary.forEach(tensor -> whole.appendBytes(tensor.data()));
        return HttpReply.of(200, "application/octet-stream", whole)
                .with(JSON_LENGTH, String.valueOf(plain.body().length()));
    }
}
