/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.cli.task.history;

import org.jspecify.annotations.NullMarked;
