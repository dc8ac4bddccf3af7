/**
 * The life cycle of a service. A {@link io.claudeflow.swarm.kit.app.ServiceVerticle} is created from an
 * {@link io.claudeflow.swarm.kit.config.Environment}; its start-up steps define the start order, the reverse stop order, a deadline and the
 * health. Called by each service's Main and by the local kubelet.
 */
@NullMarked
package io.claudeflow.swarm.kit.app;

import org.jspecify.annotations.NullMarked;
