/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.cli.model.input;

import org.jspecify.annotations.NullMarked;
