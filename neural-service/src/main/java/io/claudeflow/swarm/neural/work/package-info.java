/** Threads for work that computes or blocks, and the deadlines of requests. Any thread. */
@NullMarked
package io.claudeflow.swarm.neural.work;

import org.jspecify.annotations.NullMarked;
