/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.jobs.retry;

import org.jspecify.annotations.NullMarked;
