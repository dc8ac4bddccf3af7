package io.claudeflow.swarm.agent.llm;

/** The note by which an agent tells the model that has delegated to it about its edits. Stored conversations have the note, so its text must not change. */
public final class DroppedEdits {
    private static final String BEGINNING = "[This agent has changed only its own copy of these files, so make the changes yourself if you need them: ";

    private DroppedEdits() {}

    /** Returns the line that precedes the agent's answer. */
    public static String note(String files) {
        return BEGINNING + files + "]\n";
    }

    static boolean areNotedIn(String answer) {
        return answer.contains(BEGINNING);
    }
}
