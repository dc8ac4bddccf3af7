/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.jobs.table.runs;

import org.jspecify.annotations.NullMarked;
