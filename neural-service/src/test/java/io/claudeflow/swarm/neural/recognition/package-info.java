@NullMarked
package io.claudeflow.swarm.neural.recognition;

import org.jspecify.annotations.NullMarked;
