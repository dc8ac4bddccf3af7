/**
 * Reads the text in a picture with the two models of PP-OCR: one finds the areas with text, and the other reads each area. Only
 * {@link io.claudeflow.swarm.neural.recognition.RecognitionService} may be called on an event loop; the other classes block.
 */
@NullMarked
package io.claudeflow.swarm.neural.recognition;

import org.jspecify.annotations.NullMarked;
