/** Tests of the selection of objects, and of their conditions. */
@NullMarked
package io.claudeflow.swarm.client.resource;

import org.jspecify.annotations.NullMarked;
