/** Turns a file into what a model can read: text, a PDF or a picture. Its methods block, and may be called on virtual threads. */
@NullMarked
package io.claudeflow.swarm.documents;

import org.jspecify.annotations.NullMarked;
