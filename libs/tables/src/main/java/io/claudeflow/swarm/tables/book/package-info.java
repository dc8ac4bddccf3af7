/**
 * Writes a table into a workbook that people also work in. It is a merge of three versions: what the swarm has {@link Written written}, what
 * the sheets have now, and the {@link Draft} of this run. A new workbook is the update of a blank one. One thread; the methods block.
 */
@NullMarked
package io.claudeflow.swarm.tables.book;

import org.jspecify.annotations.NullMarked;
