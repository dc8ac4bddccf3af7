@NullMarked
package io.claudeflow.swarm.operator.neural;

import org.jspecify.annotations.NullMarked;
