/** Reads tables as people save them, in CSV, JSON or Excel, and writes tables in these formats. One thread. */
@NullMarked
package io.claudeflow.swarm.tables.table;

import org.jspecify.annotations.NullMarked;
