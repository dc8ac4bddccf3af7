/**
 * The job that turns documents or rows into a table. {@link io.claudeflow.swarm.jobs.extract.ExtractJob} runs an
 * {@link io.claudeflow.swarm.jobs.extract.ExtractRequest}, and returns an {@link io.claudeflow.swarm.jobs.extract.ExtractOutcome}. One thread uses a
 * job, and its calls block.
 */
@NullMarked
package io.claudeflow.swarm.jobs.extract;

import org.jspecify.annotations.NullMarked;
