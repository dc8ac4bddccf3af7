/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.cli.csv;

import org.jspecify.annotations.NullMarked;
