/**
 * The HTTP server for probes and Prometheus, a start-up step of every service. It answers requests on the service's event loop, and
 * collects metrics on a worker thread.
 */
@NullMarked
package io.claudeflow.swarm.kit.monitoring;

import org.jspecify.annotations.NullMarked;
