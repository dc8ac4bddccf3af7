@NullMarked
package io.claudeflow.swarm.autoscaler.hpa;

import org.jspecify.annotations.NullMarked;
