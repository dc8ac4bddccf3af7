/** The proxy and the certificate authorities for connections to servers outside the swarm. Any thread. */
@NullMarked
package io.claudeflow.swarm.kit.outbound;

import org.jspecify.annotations.NullMarked;
