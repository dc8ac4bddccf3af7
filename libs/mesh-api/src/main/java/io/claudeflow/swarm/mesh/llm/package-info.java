/** What a task asks of language models, and what it has used. */
@NullMarked
package io.claudeflow.swarm.mesh.llm;

import org.jspecify.annotations.NullMarked;
