/** Tests of the codes that the sentences of older releases get. */
@NullMarked
package io.claudeflow.swarm.mesh.codes;

import org.jspecify.annotations.NullMarked;
