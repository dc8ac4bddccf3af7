@NullMarked
package io.claudeflow.swarm.neural.model;

import org.jspecify.annotations.NullMarked;
