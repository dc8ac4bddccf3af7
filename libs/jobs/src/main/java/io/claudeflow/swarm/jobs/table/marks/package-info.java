/** Puts corrections into the runs of a task, and adds or removes the marks of the values that a person should check. One thread; the methods may block. */
@NullMarked
package io.claudeflow.swarm.jobs.table.marks;

import org.jspecify.annotations.NullMarked;
