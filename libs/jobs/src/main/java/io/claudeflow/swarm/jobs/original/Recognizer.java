package io.claudeflow.swarm.jobs.original;

import io.claudeflow.swarm.documents.DocumentImage;
import io.claudeflow.swarm.documents.page.RecognizedText;
import java.io.IOException;
import java.util.Optional;

/** Gives the text of a scan or a photo. */
interface Recognizer {
    /** Returns the recognition that an agent has stored, which takes no time. Empty: there is none that the person can read. */
    Optional<RecognizedText> kept(DocumentImage image) throws IOException, InterruptedException;

    /** Reads the picture, which takes seconds. Throws a SwarmException if the swarm cannot do that. */
    RecognizedText recognize(DocumentImage image) throws IOException, InterruptedException;
}
