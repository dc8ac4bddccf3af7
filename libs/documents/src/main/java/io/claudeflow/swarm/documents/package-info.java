/** Turns the file of an item into what a model can read: text, a PDF or a picture. Conversations call it on their virtual threads. */
@NullMarked
package io.claudeflow.swarm.agent.document;

import org.jspecify.annotations.NullMarked;
