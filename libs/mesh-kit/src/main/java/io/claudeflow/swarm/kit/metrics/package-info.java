/**
 * The metrics of a service. Each service declares its families once, as data; the table in the documentation and the text for Prometheus
 * are made from them. Any thread.
 */
@NullMarked
package io.claudeflow.swarm.kit.metrics;

import org.jspecify.annotations.NullMarked;
