/** {@code swarm backup}: creates, lists and deletes the backups of a swarm. */
@NullMarked
package io.claudeflow.swarm.cli.backup;

import org.jspecify.annotations.NullMarked;
