package io.claudeflow.swarm.documents;

/** What a picture is to its page. That decides when its text is recognised. */
public enum PictureKind {
    /** A photo, or a scanned page with at most a stamp of real text. */
    SCAN,
    /** A page with much real text that a model gets as a picture too, such as a form on a scanned background. */
    BACKGROUND,
    /** A large picture within the text of a page. */
    ILLUSTRATION,
    /** A wide picture at the top or the bottom of a page, or text that was converted to outlines. */
    LETTERHEAD,
    /** A picture that has room for a name. */
    LOGO
}
