/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.jobs.table.file;

import org.jspecify.annotations.NullMarked;
