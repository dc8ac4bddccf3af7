/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.jobs.table.sums;

import org.jspecify.annotations.NullMarked;
