package io.claudeflow.swarm.agent.recognition;

/** What the recognition of one picture has given. */
public sealed interface PictureText {
    /** @param text empty: the picture shows no text */
    record Read(String text) implements PictureText {}

    /**
     * @param reason a clause without a full stop, which follows the words "may be in a picture, but"
     * @param passing whether a later run may read the picture without any change of the swarm's settings
     */
    record Unread(String reason, boolean passing) implements PictureText {}
}
