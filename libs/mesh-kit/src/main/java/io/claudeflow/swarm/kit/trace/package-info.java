/**
 * Tracing. Every call passes its context explicitly; spans are exported by OTLP if a collector is configured. Services do not use
 * OpenTelemetry's types. Any thread.
 */
@NullMarked
package io.claudeflow.swarm.kit.trace;

import org.jspecify.annotations.NullMarked;
