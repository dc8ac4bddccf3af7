/** Turns bytes into text, with Tika's detector of encodings. Agents, the converter and the command {@code swarm} use it; its methods block. */
@NullMarked
package io.claudeflow.swarm.documents.text;

import org.jspecify.annotations.NullMarked;
