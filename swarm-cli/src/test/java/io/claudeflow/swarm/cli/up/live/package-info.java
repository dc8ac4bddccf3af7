/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.cli.up.live;

import org.jspecify.annotations.NullMarked;
