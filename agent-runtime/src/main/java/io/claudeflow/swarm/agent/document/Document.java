package io.claudeflow.swarm.agent.document;

import io.claudeflow.swarm.agent.files.FileVersion;

/** What a model gets of a file. */
public sealed interface Document {
    record Text(String text) implements Document {}

    /**
     * A PDF or a picture. Its bytes are read for each request, and are never part of the conversation.
     *
     * @param placeholder stands for its Base64 in a request until that is sent
     */
    record Attachment(String name, String mediaType, FileVersion file, String placeholder) implements Document {
        public boolean isPdf() {
            return mediaType.equals(Documents.PDF);
        }

        public String dataUrl() {
            return "data:" + mediaType + ";base64," + placeholder;
        }
    }
}
