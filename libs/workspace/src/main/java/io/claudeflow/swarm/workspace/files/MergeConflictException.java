package io.claudeflow.swarm.workspace.files;

import java.io.IOException;

/** The changes of two steps that ran side by side cannot be merged. Both stay stored, and another attempt would find the same conflict. */
public final class MergeConflictException extends IOException {
    private static final long serialVersionUID = 1;

    MergeConflictException(String file, String oneStep, String otherStep, String diffCommand) {
        super("the changes of " + oneStep + " and " + otherStep + " conflict in " + file + "; to get each version: "
                + diffCommand + " --step " + oneStep + ", or --step " + otherStep
                + "; order such steps with dependsOn, and write temporary files to $TMPDIR");
    }
}
