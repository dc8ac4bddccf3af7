@NullMarked
package io.claudeflow.swarm.neural;

import org.jspecify.annotations.NullMarked;
