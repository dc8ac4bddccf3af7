/**
 * Reads manifests in YAML, with several documents per file and the line of each field, and formats objects. Pure except for reading files;
 * any thread.
 */
@NullMarked
package io.claudeflow.swarm.client.yaml;

import org.jspecify.annotations.NullMarked;
