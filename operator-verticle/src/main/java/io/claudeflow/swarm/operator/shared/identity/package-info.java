/** Names, labels, owner references, images and pod parts of a swarm's objects. Pure; any thread. */
@NullMarked
package io.claudeflow.swarm.operator.shared.identity;

import org.jspecify.annotations.NullMarked;
