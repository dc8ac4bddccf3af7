/** The items of a task: what is sent for them, and the table of their results. One thread. */
@NullMarked
package io.claudeflow.swarm.cli.items;

import org.jspecify.annotations.NullMarked;
