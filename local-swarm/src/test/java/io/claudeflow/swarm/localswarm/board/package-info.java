/** Tests of the board. */
@NullMarked
package io.claudeflow.swarm.localswarm.board;

import org.jspecify.annotations.NullMarked;
