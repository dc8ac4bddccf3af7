/** The certificate of a pod, and the authorities that it trusts. */
@NullMarked
package io.claudeflow.swarm.kit.tls;

import org.jspecify.annotations.NullMarked;
