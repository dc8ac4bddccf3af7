/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.jobs.extract.parts;

import org.jspecify.annotations.NullMarked;
