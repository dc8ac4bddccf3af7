package io.claudeflow.swarm.neural.adapter.http;

import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import io.claudeflow.swarm.neural.recognition.RecognitionService;
import java.util.Map;
import java.util.Set;

/** Text recognition, whose request has a picture as its body. */
public final class RecognitionRoutes {
    private final RecognitionService recognitions;

    public RecognitionRoutes(RecognitionService recognitions) {
        this.recognitions = recognitions;
    }

    public Map<String, Endpoint> routes() {
        return Map.of("POST " + RecognitionApi.PATH,
                new Endpoint(Endpoint.Access.AGENT_OR_PERSON, RecognitionApi.MAX_PICTURE_BYTES, Set.of(),
                        request -> recognitions.read(request.body()::getBytes, request.agent(), request.deadline())
                                .map(recognition -> HttpReply.json(200, recognition))));
    }
}
