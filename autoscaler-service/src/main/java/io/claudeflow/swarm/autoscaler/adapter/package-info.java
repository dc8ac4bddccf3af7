/** The bus, the HTTP API, Prometheus and the neural service. */
@NullMarked
package io.claudeflow.swarm.autoscaler.adapter;

import org.jspecify.annotations.NullMarked;
