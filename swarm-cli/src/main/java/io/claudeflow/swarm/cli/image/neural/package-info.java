/** The entry point of the image that two services share. */
@NullMarked
package io.claudeflow.swarm.cli.image.neural;

import org.jspecify.annotations.NullMarked;
