package io.claudeflow.swarm.jobs.original;

import io.claudeflow.swarm.documents.page.ShownDocument;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;

/** Keeps the last few documents and pages. Only a caller that has got the {@link Original} from its store reaches them. */
final class OpenDocuments {
    private static final int DOCUMENTS = 8;
    private static final int PAGES = 24;

    private final Recognizer recognizer;
    private final LruCache<Key, Once<ShownDocument>> documents = new LruCache<>(DOCUMENTS);
    private final LruCache<PageKey, OpenPage> pages = new LruCache<>(PAGES);

    /** An open document goes on reading its source, so the same content from another source is opened again. */
    private record Key(String source, String name, String digest, String attachment) {
        Key(Original original, String attachment) {
            this(original.source(), original.name(), original.digest(), attachment);
        }
    }

    private record PageKey(Key document, int number) {}

    OpenDocuments(Recognizer recognizer) {
        this.recognizer = recognizer;
    }

    ShownDocument document(Original original, String attachment) throws IOException, InterruptedException {
        return documents.get(new Key(original, attachment), Once::new)
                .get(() -> ShownDocument.open(original.name(), original.file(), attachment));
    }

    /** Throws NotFound. */
    OpenPage page(Original original, String attachment, int number) throws IOException, InterruptedException {
        var document = document(original, attachment);
        if (number < 1 || number > document.pages()) {
            throw new SwarmException(ErrorCode.NOT_FOUND, "This document has no such page.");
        }
        return pages.get(new PageKey(new Key(original, attachment), number),
                () -> new OpenPage(document, attachment, number, recognizer));
    }
}
