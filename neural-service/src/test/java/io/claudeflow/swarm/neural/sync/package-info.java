@NullMarked
package io.claudeflow.swarm.neural.sync;

import org.jspecify.annotations.NullMarked;
