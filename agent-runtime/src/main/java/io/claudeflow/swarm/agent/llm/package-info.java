/** The conversation of a step with a language model: its turns, its tools, and what is stored so that it survives a crash. */
@NullMarked
package io.claudeflow.swarm.agent.llm;

import org.jspecify.annotations.NullMarked;
