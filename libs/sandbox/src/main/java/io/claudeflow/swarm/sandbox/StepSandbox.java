package io.claudeflow.swarm.sandbox;

import java.io.Closeable;
import java.io.IOException;

/** The sandbox of one step. Its commands share their files, but may differ in their network. Close it after the last command. */
public interface StepSandbox extends Closeable {
    /** Fails if this machine cannot make such a sandbox. Call it only while the step has no process. Blocks. */
    Isolation with(Network network) throws IOException;

    @Override
    default void close() throws IOException {}
}
