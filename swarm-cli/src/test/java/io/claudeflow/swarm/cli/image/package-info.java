/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.cli.image;

import org.jspecify.annotations.NullMarked;
