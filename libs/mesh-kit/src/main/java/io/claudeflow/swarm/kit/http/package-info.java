/**
 * What all HTTP APIs share: vertx-web handlers for tokens, limits of bodies, problem+json, tracing and the OpenAPI document, and readers of
 * queries and JSON fields. For adapters; runs on the event loop of the server.
 */
@NullMarked
package io.claudeflow.swarm.kit.http;

import org.jspecify.annotations.NullMarked;
