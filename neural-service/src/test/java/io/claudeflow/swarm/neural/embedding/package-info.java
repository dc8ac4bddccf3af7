@NullMarked
package io.claudeflow.swarm.neural.embedding;

import org.jspecify.annotations.NullMarked;
