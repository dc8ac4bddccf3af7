/** Tests of the mesh operator's caches of the ledger, and of what it reports. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.ledger;

import org.jspecify.annotations.NullMarked;
