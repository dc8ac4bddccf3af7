@NullMarked
package io.claudeflow.swarm.neural.adapter.bus;

import org.jspecify.annotations.NullMarked;
