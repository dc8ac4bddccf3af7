/** Uploads a user's files as the inputs of tasks, and reads what tasks have changed in them. */
@NullMarked
package io.claudeflow.swarm.cli.files;

import org.jspecify.annotations.NullMarked;
