/**
 * The second reading of scans and photos. The language model gets a picture, and the lookup gets the text that the neural service recognises in it.
 * The steps of executor llm call this package on virtual threads. No failure of a recognition fails a step.
 */
@NullMarked
package io.claudeflow.swarm.agent.recognition;

import org.jspecify.annotations.NullMarked;
