/** The server behind {@code swarm console}. Its page is in {@code src/main/web}. */
@NullMarked
package io.claudeflow.swarm.cli.console;

import org.jspecify.annotations.NullMarked;
