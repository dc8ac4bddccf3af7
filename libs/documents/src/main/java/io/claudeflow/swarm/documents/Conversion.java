package io.claudeflow.swarm.documents;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an agent and its converter process send to each other, as one line of JSON each. The files are in the converter's folder. */
public final class Conversion {
    public static final String INPUT = "input";
    /** The converter does not write this file if the input can be used as it is. */
    public static final String OUTPUT = "output";
    public static final String TEXT = "text/plain";
    /** The most characters of a document's text, which is about 5,000 full pages. */
    public static final int MAX_TEXT_CHARS = 16 << 20;
    public static final String TOO_MUCH_TEXT = "has more than 16 MiB of text; split it";

    private Conversion() {}

    public enum Job {
        /** Turns an office file, markup or mail into Markdown. */
        MARKDOWN, PDF_TEXT,
        /** Checks a PDF, and counts its pages. */
        PDF_CHECK,
        /** Writes a PDF with some of the pages. */
        PDF_PAGES,
        /** Scales a picture to what providers take, turns it upright, and removes its tags. */
        PICTURE
    }

    /** The pages are those of {@link Job#PDF_PAGES}: they count from 0, and {@code toPage} is not included. */
    public record Request(Job job, String name, int fromPage, int toPage) {
        public Request(Job job, String name) {
            this(job, name, 0, 0);
        }
    }

    /** @param error a sentence that names the file and the cause; null: it was converted */
    public record Reply(@Nullable String error, String mediaType, int pages, List<String> warnings) {
        public static Reply failed(String error) {
            return new Reply(error, "", 0, List.of());
        }
    }

}
