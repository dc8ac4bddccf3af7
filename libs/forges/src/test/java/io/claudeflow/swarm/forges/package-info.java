/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.forges;

import org.jspecify.annotations.NullMarked;
