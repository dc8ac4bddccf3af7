/**
 * Keeps commands from files that are not theirs: with bubblewrap on Linux, Seatbelt on macOS, and Landlock in pods. It also shows volumes at their
 * absolute paths. The agent calls it on the thread of a step, and its methods block.
 */
@NullMarked
package io.claudeflow.swarm.sandbox;

import org.jspecify.annotations.NullMarked;
