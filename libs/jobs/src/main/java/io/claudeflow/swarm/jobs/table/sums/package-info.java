/**
 * Rules about the sums of a table, such as {@code net + tax = total}: their syntax, their arithmetic, the search for the rules that a table shows, and
 * the amounts of a document that explain a difference. Nothing here knows the name of a field. Pure.
 */
@NullMarked
package io.claudeflow.swarm.jobs.table.sums;

import org.jspecify.annotations.NullMarked;
