/** What the operator, the hive-mind, the model gateway and agents tell each other about language models and tools. */
@NullMarked
package io.claudeflow.swarm.mesh.llm;

import org.jspecify.annotations.NullMarked;
