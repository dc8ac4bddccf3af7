/** Creates certificate authorities and their certificates. Pure, except for random keys. */
@NullMarked
package io.claudeflow.swarm.kit.pki;

import org.jspecify.annotations.NullMarked;
