/** Carries out the commands that HTTP, gRPC and the bus have in common. Any thread. */
@NullMarked
package io.claudeflow.swarm.neural.command;

import org.jspecify.annotations.NullMarked;
