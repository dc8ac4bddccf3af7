/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.client.task;

import org.jspecify.annotations.NullMarked;
