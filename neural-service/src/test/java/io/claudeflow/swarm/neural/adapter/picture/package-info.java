@NullMarked
package io.claudeflow.swarm.neural.adapter.picture;

import org.jspecify.annotations.NullMarked;
