/** Tests of the model gateway as a whole. */
@NullMarked
package io.claudeflow.swarm.gateway;

import org.jspecify.annotations.NullMarked;
