/**
 * Changes cells of an .xlsx file (ECMA-376, part 1) and copies the parts that are not concerned byte for byte. POI's model is not used for that,
 * because it needs about a gigabyte for a million cells, and searches all earlier notes for each new one. Rows and columns count from 0. One
 * thread; the methods block.
 */
@NullMarked
package io.claudeflow.swarm.tables.xlsx;

import org.jspecify.annotations.NullMarked;
