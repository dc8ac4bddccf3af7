/**
 * One class per command, with its options and the calls that it makes. Picocli sets the fields and calls {@code call} once, on the main
 * thread, where it may block.
 */
@NullMarked
package io.claudeflow.swarm.cli.command;

import org.jspecify.annotations.NullMarked;
