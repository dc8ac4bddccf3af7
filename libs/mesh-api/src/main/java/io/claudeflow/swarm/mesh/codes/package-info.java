/** The codes by which programs decide about a task, and the sentences that older releases have in their place. All services and the command call it. Pure. */
@NullMarked
package io.claudeflow.swarm.mesh.codes;

import org.jspecify.annotations.NullMarked;
