/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.agent.recognition;

import org.jspecify.annotations.NullMarked;
