/**
 * The two main jobs. {@link io.claudeflow.swarm.jobs.fix.FixJob} and {@link io.claudeflow.swarm.cli.job.ExtractJob} describe them and have their
 * defaults, and {@link io.claudeflow.swarm.jobs.run.JobRunner} runs them. The commands add the questions to a person. Everything blocks.
 */
@NullMarked
package io.claudeflow.swarm.cli.job;

import org.jspecify.annotations.NullMarked;
