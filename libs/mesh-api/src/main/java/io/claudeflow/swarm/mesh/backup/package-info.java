/** The contracts of backups: between the mesh operator and the backup pod, and between that pod and the services that have the data. */
@NullMarked
package io.claudeflow.swarm.mesh.backup;

import org.jspecify.annotations.NullMarked;
