/**
 * Finds the document of a table's item, and prepares its pages for the person who reviews the row. The console calls it on any thread, and the
 * calls block.
 */
@NullMarked
package io.claudeflow.swarm.jobs.original;

import org.jspecify.annotations.NullMarked;
