package io.claudeflow.swarm.jobs.original;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * The document of one item, for one request. Each method asks the store again. The methods throw a SwarmException with a sentence for the person; it
 * is NotFound if they need a document that is gone.
 */
public final class ItemDocument {
    /** A browser needs seconds to lay out a longer text. */
    private static final int MAX_TEXT_CHARS = 500_000;

    private final SwarmConnection swarm;
    private final DocumentStore store;
    private final ReturnedDocuments returned;
    private final JsonNode run;
    private final String attachment;
    private final OpenDocuments open;

    /** How a document is shown. */
    public sealed interface Form {
        record Pages(int count) implements Form {}

        record Text(String text) implements Form {}

        /** @param canAdd whether the document can be added again */
        record Gone(String reason, boolean canAdd) implements Form {}
    }

    ItemDocument(SwarmConnection swarm, DocumentStore store, ReturnedDocuments returned, JsonNode run,
            String attachment, OpenDocuments open) {
        this.swarm = swarm;
        this.store = store;
        this.returned = returned;
        this.run = run;
        this.attachment = attachment;
        this.open = open;
    }

    public Form form() throws InterruptedException {
        return explained("shown", () -> {
            var original = find();
            if (original.isEmpty()) {
                return gone();
            }
            var shown = open.document(original.get(), attachment);
            return shown.pages() > 0 ? new Form.Pages(shown.pages()) : new Form.Text(shortened(shown.text()));
        });
    }

    private static String shortened(String text) {
        return text.length() <= MAX_TEXT_CHARS
                ? text
                : text.substring(0, MAX_TEXT_CHARS)
                        + "\n\n[The rest is too long to be shown. Open the original to read it.]";
    }

    /** Returns a JPEG of a page, which is counted from 1. */
    public byte[] picture(int page) throws InterruptedException {
        return explained("shown", () -> open.page(original(), attachment, page).picture());
    }

    /** For a scan whose recognition is not kept, the call waits for the neural service. */
    public PageWords words(int page) throws InterruptedException {
        return explained("read", () -> open.page(original(), attachment, page).words(run));
    }

    /** Returns the item's own file, also for an attachment. */
    public byte[] content() throws InterruptedException {
        return explained("downloaded", () -> {
            var original = original();
            if (original.file().size() > Conversion.MAX_FILE_BYTES) {
                throw new IOException(original.name() + " has more than " + (Conversion.MAX_FILE_BYTES >> 20) + " MiB");
            }
            return original.file().bytes();
        });
    }

    /** Takes the document again, and returns how it is shown. Throws Invalid unless the content is that of the item. */
    public Form add(InputStream content) throws InterruptedException {
        return explained("stored", () -> {
            returned.add(run, content);
            return form();
        });
    }

    private Optional<Original> find() throws IOException {
        var stored = store.find(run);
        return stored.isPresent() ? stored : returned.find(run);
    }

    private Original original() throws IOException {
        return find().orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND, gone().reason()));
    }

    private Form.Gone gone() {
        boolean canAdd = ReturnedDocuments.canTake(run);
        return new Form.Gone("This document is no longer stored."
                + (canAdd ? " Add the file " + run.path("item").asText() + " again to see it here." : ""), canAdd);
    }

    private <T> T explained(String participle, Once.Computation<T> work) throws InterruptedException {
        return swarm.on(() -> {
            try {
                return work.run();
            } catch (IOException e) {
                throw new SwarmException(ErrorCode.INVALID,
                        "This document cannot be " + participle + ": " + e.getMessage() + ".", e);
            }
        }, "memory");
    }
}
