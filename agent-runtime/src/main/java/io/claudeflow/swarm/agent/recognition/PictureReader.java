package io.claudeflow.swarm.agent.recognition;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.agent.artifact.ArtifactStore;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.documents.DocumentImage;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.AttemptLog;
import io.claudeflow.swarm.mesh.memory.StoredRecognition;
import io.claudeflow.swarm.mesh.neural.Recognition;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gets the text of one picture of a step, from the shared memory or else from the neural service. Any thread; blocks.
 *
 * @param keeps whether a new recognition is kept, as the step's result is
 * @param fresh whether the picture is read again although a recognition is kept
 */
public record PictureReader(Services services, String taskUid, boolean keeps, boolean fresh, RunOutput output) {
    static final PictureText STOPPED = new PictureText.Unread(
            "the item's timeout has passed before its text was recognised", true);

    private static final String NOT_READ = "its text was not recognised: ";
    private static final PictureText NO_SERVICE = new PictureText.Unread(
            "the swarm has no neural service; set spec.neural.textRecognition: true", false);
    private static final PictureText ILLEGIBLE = new PictureText.Unread(
            "its text is illegible or in a script that the text recognition does not know", false);

    /**
     * What all steps of an agent share.
     *
     * @param neural null: the swarm has no neural service
     * @param modelDigest identifies the declared models for text recognition; empty: the built-in models are used
     */
    public record Services(@Nullable TextRecognizer neural, String modelDigest, RecognitionQueue queue,
            ArtifactStore memory) {}

    /** It never fails. The secrets of the task are masked in the text. */
    PictureText read(DocumentImage picture, BooleanSupplier wanted) {
        var neural = services.neural();
        if (neural == null) {
            return NO_SERVICE;
        }
        try {
            var memory = new ArchiveClient(services.memory(), wanted, output);
            var path = StoredRecognition.path(AttemptLog.owner(taskUid), services.modelDigest(), picture.identity());
            var kept = fresh ? Optional.<Recognition>empty() : find(memory, path);
            if (kept.isPresent()) {
                return text(kept.get());
            }
            var recognition = services.queue()
                    .recognize(new RecognitionQueue.Caller(taskUid, neural, wanted),
                            () -> picture.render(wanted));
            keep(memory, path, recognition);
            return text(recognition);
        } catch (CancellationException e) {
            return STOPPED;
        } catch (IOException e) {
            return new PictureText.Unread(NOT_READ + e.getMessage(), false);
        } catch (SwarmException e) {
            return new PictureText.Unread(NOT_READ + e.getMessage(),
                    !e.code().equals(RecognitionApi.UNREADABLE_PICTURE));
        } catch (RuntimeException e) {
            // The step waits for this thread, and its answer is paid for.
            return new PictureText.Unread("a defect of the agent has ended the recognition: " + e, true);
        }
    }

    private PictureText text(Recognition recognition) {
        return switch (recognition.legibility()) {
            case LEGIBLE -> new PictureText.Read(output.mask().on(recognition.text()));
            case BLANK -> new PictureText.Read("");
            case ILLEGIBLE -> ILLEGIBLE;
        };
    }

    private static Optional<Recognition> find(ArchiveClient memory, String path) {
        try {
            return Optional.ofNullable(memory.get(path, Recognition.class));
        } catch (IOException | IllegalArgumentException absentOrDamaged) {
            return Optional.empty();
        }
    }

    /**
     * An illegible picture is not kept, because the user may declare a model for its script. Neither is a picture that shows a secret, because
     * the secret may be spread over several of its pieces.
     */
    private void keep(ArchiveClient memory, String path, Recognition recognition) {
        if (!keeps || recognition.legibility() == Recognition.Legibility.ILLEGIBLE
                || output.mask().and(output.fileSecrets()).count(recognition.text()) > 0) {
            return;
        }
        try {
            var _ = memory.put(path, Json.write(recognition).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            output.say("the text of a picture is not kept, so the next run reads it again: " + e.getMessage());
        }
    }
}
