/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.tables.table;

import org.jspecify.annotations.NullMarked;
