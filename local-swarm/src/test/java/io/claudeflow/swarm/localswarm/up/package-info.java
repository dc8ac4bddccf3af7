/** Tests of starting and stopping a local swarm. */
@NullMarked
package io.claudeflow.swarm.localswarm.up;

import org.jspecify.annotations.NullMarked;
