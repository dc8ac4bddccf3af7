package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.workspace.files.FileVersion;

/** What a model gets of a file. */
public sealed interface Document {
    String PDF = "application/pdf";

    record Text(String text) implements Document {}

    /**
     * A PDF or a picture. Its bytes are read for each request, and are never part of the conversation.
     *
     * @param placeholder stands for its Base64 in a request until that is sent
     * @param pages 1 for a picture
     */
    record Attachment(String name, String mediaType, FileVersion file, String placeholder,
            int pages) implements Document {
        /** Anthropic documents up to this many tokens for the text of a page, and other providers need fewer. */
        public static final int TOKENS_PER_PAGE = 3_000;

        public boolean isPdf() {
            return mediaType.equals(PDF);
        }

        /** Whether one request can hold its bytes. */
        public boolean fitsRequest() {
            return file.size() <= DocumentMemory.MAX_ATTACHMENT_BYTES;
        }

        public String dataUrl() {
            return "data:" + mediaType + ";base64," + placeholder;
        }
    }
}
