/** Tests of archives, changes and patches. */
@NullMarked
package io.claudeflow.swarm.agent.files;

import org.jspecify.annotations.NullMarked;
