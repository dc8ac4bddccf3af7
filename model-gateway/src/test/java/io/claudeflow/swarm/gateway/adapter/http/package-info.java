/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.gateway.adapter.http;

import org.jspecify.annotations.NullMarked;
