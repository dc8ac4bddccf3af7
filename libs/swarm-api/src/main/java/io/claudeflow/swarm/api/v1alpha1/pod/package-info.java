/** Settings for the pods of a swarm, shared by the kinds: resources, volumes, secrets, names of agents. */
@NullMarked
package io.claudeflow.swarm.api.v1alpha1.pod;

import org.jspecify.annotations.NullMarked;
