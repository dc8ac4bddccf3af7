/** Input and output of {@code swarm model}. Used on the command's thread. */
@NullMarked
package io.claudeflow.swarm.cli.model;

import org.jspecify.annotations.NullMarked;
