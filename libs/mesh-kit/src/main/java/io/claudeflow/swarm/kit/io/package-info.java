/** Helpers for files. */
@NullMarked
package io.claudeflow.swarm.kit.io;

import org.jspecify.annotations.NullMarked;
