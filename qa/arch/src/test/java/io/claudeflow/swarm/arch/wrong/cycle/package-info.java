/** A package that depends on its parent, which depends on it. */
@NullMarked
package io.claudeflow.swarm.arch.wrong.cycle;

import org.jspecify.annotations.NullMarked;
