/** Reads and writes text: encodings, JSON, hashes, and the names of constants. */
@NullMarked
package io.claudeflow.swarm.kit.text;

import org.jspecify.annotations.NullMarked;
