/** Lets the requests of many callers travel together. Used on the callers' Vert.x context. */
@NullMarked
package io.claudeflow.swarm.kit.batch;

import org.jspecify.annotations.NullMarked;
