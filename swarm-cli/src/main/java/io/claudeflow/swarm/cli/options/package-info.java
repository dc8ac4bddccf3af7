/** The options that many commands share. Picocli sets their fields, and calls a command once, on the main thread, where it may block. */
@NullMarked
package io.claudeflow.swarm.cli.options;

import org.jspecify.annotations.NullMarked;
