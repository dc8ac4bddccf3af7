/** Lasting connections to one swarm: to its services for a server with many requests, and to its backup pod. */
@NullMarked
package io.claudeflow.swarm.client.connection;

import org.jspecify.annotations.NullMarked;
