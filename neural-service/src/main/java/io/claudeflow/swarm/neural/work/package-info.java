/** The deadlines of requests. Any thread. */
@NullMarked
package io.claudeflow.swarm.neural.work;

import org.jspecify.annotations.NullMarked;
