/** Reads configuration from a pod's environment and collects all problems. Pure; called by each service's config record. */
@NullMarked
package io.claudeflow.swarm.kit.config;

import org.jspecify.annotations.NullMarked;
