/** Validates JSON against a JSON Schema. */
@NullMarked
package io.claudeflow.swarm.agent.adapter.schema;

import org.jspecify.annotations.NullMarked;
