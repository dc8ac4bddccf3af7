@NullMarked
package io.claudeflow.swarm.sandbox;

import org.jspecify.annotations.NullMarked;
