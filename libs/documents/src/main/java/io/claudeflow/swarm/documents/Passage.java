package io.claudeflow.swarm.documents;

/**
 * A page of a document, or a whole file that has no pages. Values are looked up in these.
 *
 * @param file the name of the attachment, or of the entry of a zip file; empty: the item's own file
 * @param page counted from 1; 0: the file has no pages
 * @param picture whether it is a picture or a scan that has not been recognised, so that the text may lack what a model has seen
 * @param recognized whether the text was recognised from a picture, so that single characters and blanks may be wrong
 */
public record Passage(String file, int page, String text, boolean picture, boolean recognized) {
    /** A passage whose text stands in the file itself. */
    public Passage(String file, int page, String text, boolean picture) {
        this(file, page, text, picture, false);
    }

    /** A passage whose text was recognised from a picture. */
    public static Passage ofRecognized(String file, int page, String text) {
        return new Passage(file, page, text, false, true);
    }
}
