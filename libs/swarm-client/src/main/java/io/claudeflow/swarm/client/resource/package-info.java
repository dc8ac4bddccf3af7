/** Selects and deletes Kubernetes objects by the words that kubectl accepts, and judges their conditions. */
@NullMarked
package io.claudeflow.swarm.client.resource;

import org.jspecify.annotations.NullMarked;
