@NullMarked
package io.claudeflow.swarm.memory.artifact;

import org.jspecify.annotations.NullMarked;
