/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.client.connection;

import org.jspecify.annotations.NullMarked;
