/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.jobs.extract.items;

import org.jspecify.annotations.NullMarked;
