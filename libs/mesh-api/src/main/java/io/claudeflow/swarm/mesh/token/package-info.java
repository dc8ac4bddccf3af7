/** Verification of projected Kubernetes service account tokens against the trust in the ledger. Any thread. */
@NullMarked
package io.claudeflow.swarm.mesh.token;

import org.jspecify.annotations.NullMarked;
