/** Tests of how a patch is applied. */
@NullMarked
package io.claudeflow.swarm.jobs.patch;

import org.jspecify.annotations.NullMarked;
