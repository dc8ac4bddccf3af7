/** Tests of certificates. */
@NullMarked
package io.claudeflow.swarm.kit.tls;

import org.jspecify.annotations.NullMarked;
