/** {@code swarm memory}: reads, writes, searches and watches the shared memory. */
@NullMarked
package io.claudeflow.swarm.cli.memory;

import org.jspecify.annotations.NullMarked;
