/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.client.selection;

import org.jspecify.annotations.NullMarked;
