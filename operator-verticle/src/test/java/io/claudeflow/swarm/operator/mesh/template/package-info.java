/** Tests of templates. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.template;

import org.jspecify.annotations.NullMarked;
