/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.localswarm.carry;

import org.jspecify.annotations.NullMarked;
