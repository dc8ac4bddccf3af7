@NullMarked
package io.claudeflow.swarm.neural.adapter.download;

import org.jspecify.annotations.NullMarked;
