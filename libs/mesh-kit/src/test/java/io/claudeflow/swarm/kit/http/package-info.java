/** Tests of the shared parts of HTTP APIs. */
@NullMarked
package io.claudeflow.swarm.kit.http;

import org.jspecify.annotations.NullMarked;
