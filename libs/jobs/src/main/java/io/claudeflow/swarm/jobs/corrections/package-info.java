/**
 * The values that a person has corrected or confirmed in tables: how they are stored, and how they find their place in an answer. No agent gets
 * them. The commands and the console call this package on their own thread, and it blocks.
 */
@NullMarked
package io.claudeflow.swarm.jobs.corrections;

import org.jspecify.annotations.NullMarked;
