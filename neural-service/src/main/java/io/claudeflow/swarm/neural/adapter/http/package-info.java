/** The HTTP API, which {@code openapi.yaml} describes. The server uses one Vert.x context; endpoints run on any thread. */
@NullMarked
package io.claudeflow.swarm.neural.adapter.http;

import org.jspecify.annotations.NullMarked;
