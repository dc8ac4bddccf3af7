package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.cluster.MeshVertx;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The built-in models of text recognition, with a mock of the hub. */
class RecognitionDownloadIT {
    @Test
    void theFirstPictureFetchesThePinnedFilesAndOtherFilesAreRefused(@TempDir Path folder) {
        var vertx = MeshVertx.alone();
        Set<String> asked = ConcurrentHashMap.newKeySet();
        var released = Promise.<String>promise();
        var hub = vertx.createHttpServer().requestHandler(request -> {
            asked.add(request.path());
            released.future().compose(request.response()::end).onFailure(_ -> {});
        }).listen(0, "127.0.0.1").await();

        try (var service = new TestService(vertx, 0, folder,
                Map.of("HF_ENDPOINT", "http://127.0.0.1:" + hub.actualPort()))) {
            assertEquals(Set.of(), asked);
            var waiting = service.post(RecognitionApi.PATH + "?timeout=2s", "a picture");
            released.complete("another file");
            var failed = Awaitility.await()
                    .until(() -> service.post(RecognitionApi.PATH, "a picture"), answer -> answer.status() != 503);

            waiting.refused(503, "is being fetched");
            assertEquals("ModelLoading", waiting.json().path("code").asText());
            failed.refused(409, "its sha256 is ");
            assertEquals("ModelNotLoaded", failed.json().path("code").asText());
            assertEquals(Set.of(
                    "/PaddlePaddle/PP-OCRv6_small_det_onnx/resolve/28fe5895c24fd108c19eb3e8479f4ab385fbfc62/inference.onnx",
                    "/PaddlePaddle/PP-OCRv6_small_rec_onnx/resolve/b8f84f0b80c529de40b4fbb3544b84fa7233a513/inference.onnx"),
                    asked);
        }
    }
}
