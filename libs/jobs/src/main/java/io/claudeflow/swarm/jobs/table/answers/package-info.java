/** The structure of JSON answers: their schema, their parts, the lists that become rows, and the stable names of elements. Pure. */
@NullMarked
package io.claudeflow.swarm.jobs.table.answers;

import org.jspecify.annotations.NullMarked;
