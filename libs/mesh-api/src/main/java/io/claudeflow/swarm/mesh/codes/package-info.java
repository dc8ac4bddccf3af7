/** The codes by which programs decide about a task. All services and the command call it. Pure. */
@NullMarked
package io.claudeflow.swarm.mesh.codes;

import org.jspecify.annotations.NullMarked;
