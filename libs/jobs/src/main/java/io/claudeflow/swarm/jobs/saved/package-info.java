/**
 * Tables that outlive their tasks. A saved table is a folder of the user, with its question, its documents and their uncorrected answers. Each batch
 * of documents is one {@link io.claudeflow.swarm.jobs.extract.ExtractJob}, and corrections stay in the swarm's memory. The console calls
 * {@link io.claudeflow.swarm.jobs.saved.SavedTables} on any thread, and the calls block. Several processes may use one folder.
 */
@NullMarked
package io.claudeflow.swarm.jobs.saved;

import org.jspecify.annotations.NullMarked;
