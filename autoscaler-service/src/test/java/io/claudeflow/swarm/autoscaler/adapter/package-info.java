@NullMarked
package io.claudeflow.swarm.autoscaler.adapter;

import org.jspecify.annotations.NullMarked;
