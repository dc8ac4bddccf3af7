/** Tests of archives, changes and patches. */
@NullMarked
package io.claudeflow.swarm.workspace.files;

import org.jspecify.annotations.NullMarked;
