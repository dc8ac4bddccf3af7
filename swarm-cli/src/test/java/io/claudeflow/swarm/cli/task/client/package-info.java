/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.cli.task.client;

import org.jspecify.annotations.NullMarked;
