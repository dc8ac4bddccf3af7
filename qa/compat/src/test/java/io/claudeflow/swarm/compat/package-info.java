/**
 * Compares the public API with the baseline of the last release. Each part of the API is read into a {@code Surface}, a list of
 * elements with their traits, so that one {@code Comparison} serves all parts. Only tests call it, on one thread.
 */
@NullMarked
package io.claudeflow.swarm.compat;

import org.jspecify.annotations.NullMarked;
