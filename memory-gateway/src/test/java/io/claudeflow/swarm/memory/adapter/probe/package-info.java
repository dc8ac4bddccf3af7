/** Tests of the write probe. */
@NullMarked
package io.claudeflow.swarm.memory.adapter.probe;

import org.jspecify.annotations.NullMarked;
