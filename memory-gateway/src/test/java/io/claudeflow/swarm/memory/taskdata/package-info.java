/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.memory.taskdata;

import org.jspecify.annotations.NullMarked;
