/** The neural service's contract on the event bus, and that of its text recognition over HTTP. Arrays are not copied, because they are large: nobody may change one after sending it. */
@NullMarked
package io.claudeflow.swarm.mesh.neural;

import org.jspecify.annotations.NullMarked;
