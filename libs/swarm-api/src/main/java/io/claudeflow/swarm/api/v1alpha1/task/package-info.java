/** The kind SwarmTask: the work, the requirements for it, and its status. */
@NullMarked
package io.claudeflow.swarm.api.v1alpha1.task;

import org.jspecify.annotations.NullMarked;
