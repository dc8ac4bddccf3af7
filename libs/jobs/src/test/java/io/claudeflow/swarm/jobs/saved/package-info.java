/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.jobs.saved;

import org.jspecify.annotations.NullMarked;
