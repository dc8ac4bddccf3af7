package io.claudeflow.swarm.workspace.environment;

import io.claudeflow.swarm.kit.text.Sha256;
import java.nio.file.Path;

/** A file or folder of the machine, and the path at which a sandbox shows it. */
public record StepMount(Access access, Path source, Path target) {
    private static final int NAME_LENGTH = 16;

    public enum Access {
        READ,
        WRITE,
        /** Commands can write, and the source stays unchanged. */
        OVERLAY
    }

    /** The folder with the files of this overlay. It is outside the step's folder, so that commands cannot replace it by a link. */
    public Path layer(Path step) {
        return layers(step).resolve(Sha256.hex(target.toString()).substring(0, NAME_LENGTH));
    }

    /** The folder that takes what commands write at the target. */
    public Path writes(Path step) {
        return access == Access.OVERLAY ? layer(step).resolve("upper") : source;
    }

    public static Path layers(Path step) {
        return Path.of(step + ".layers");
    }
}
