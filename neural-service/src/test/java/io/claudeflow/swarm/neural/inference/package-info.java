@NullMarked
package io.claudeflow.swarm.neural.inference;

import org.jspecify.annotations.NullMarked;
