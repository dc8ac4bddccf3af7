/** The files of tasks in a folder on disk. */
@NullMarked
package io.claudeflow.swarm.memory.adapter.folder;

import org.jspecify.annotations.NullMarked;
