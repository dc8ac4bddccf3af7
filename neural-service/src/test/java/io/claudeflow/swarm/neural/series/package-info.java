/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.neural.series;

import org.jspecify.annotations.NullMarked;
