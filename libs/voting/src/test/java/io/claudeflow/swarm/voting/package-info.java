/** Compares votes with a second, independent count and with results of other software. */
@NullMarked
package io.claudeflow.swarm.voting;

import org.jspecify.annotations.NullMarked;
