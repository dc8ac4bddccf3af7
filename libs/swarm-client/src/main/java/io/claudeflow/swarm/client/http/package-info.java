/** A minimal HTTP client for a few requests: loading a complete one would take longer than the requests. Blocking; any thread. */
@NullMarked
package io.claudeflow.swarm.client.http;

import org.jspecify.annotations.NullMarked;
