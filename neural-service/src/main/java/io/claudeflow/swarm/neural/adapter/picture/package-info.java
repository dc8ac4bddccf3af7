/** Decodes pictures with the JDK's ImageIO, on worker threads. */
@NullMarked
package io.claudeflow.swarm.neural.adapter.picture;

import org.jspecify.annotations.NullMarked;
