package io.claudeflow.swarm.operator;

import java.util.concurrent.ThreadFactory;

/** Runs the work of a new thread on the thread that starts it, so that a test sees the result as soon as the call returns. */
public final class CallingThread implements ThreadFactory {
    @Override
    public Thread newThread(Runnable work) {
        return new Thread() {
            @Override
            public void start() {
                work.run();
            }
        };
    }
}
