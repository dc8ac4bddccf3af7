/** A forge in memory, for the tests of other modules. It passes the same contract as the adapters. Any thread. */
@NullMarked
package io.claudeflow.swarm.forges.fake;

import org.jspecify.annotations.NullMarked;
