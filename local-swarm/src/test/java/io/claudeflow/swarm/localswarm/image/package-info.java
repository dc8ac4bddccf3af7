/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.localswarm.image;

import org.jspecify.annotations.NullMarked;
