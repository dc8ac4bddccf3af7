/** Runs the tasks of a large table one after another, and shares one budget among them. The methods block. */
@NullMarked
package io.claudeflow.swarm.jobs.extract.parts;

import org.jspecify.annotations.NullMarked;
