/**
 * Local swarms as other processes see them: where their files are, whether they run, and which API server a command connects to. Reads
 * files and the process table; blocking, any thread.
 */
@NullMarked
package io.claudeflow.swarm.client.selection;

import org.jspecify.annotations.NullMarked;
