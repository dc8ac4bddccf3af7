/** What only the mesh operator asks of the API server: the agents' usage, the swarm's scale, and the keys of tokens. Blocking. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.adapter.kube;

import org.jspecify.annotations.NullMarked;
