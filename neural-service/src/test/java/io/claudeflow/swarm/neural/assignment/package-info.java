@NullMarked
package io.claudeflow.swarm.neural.assignment;

import org.jspecify.annotations.NullMarked;
