/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.neural.gateway.adapter.http;

import org.jspecify.annotations.NullMarked;
