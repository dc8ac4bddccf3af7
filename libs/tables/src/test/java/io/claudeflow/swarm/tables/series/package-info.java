/** Tests of the reading of series. */
@NullMarked
package io.claudeflow.swarm.tables.series;

import org.jspecify.annotations.NullMarked;
