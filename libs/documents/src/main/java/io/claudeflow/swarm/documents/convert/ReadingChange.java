package io.claudeflow.swarm.documents.convert;

/** A way in which release 0.5.0 has given a model something else of a file. An answer that it has kept is reused, and its item is to check. */
enum ReadingChange {
    ENCODED_FILES("did not get the files that are embedded in it"),
    UNSHOWN_TEXT("also got text that the document does not show"),
    FORM_FIELDS("did not get the ticks and choices of its form"),
    HIDDEN_CELLS("was not told which rows, columns or sheets are hidden"),
    /** Release 0.6.0 has done so too. */
    ROUNDED_NUMBERS("got numbers or dates only as their cells show them");

    /** It continues a sentence that begins with "the model". */
    final String effect;

    ReadingChange(String effect) {
        this.effect = effect;
    }
}
