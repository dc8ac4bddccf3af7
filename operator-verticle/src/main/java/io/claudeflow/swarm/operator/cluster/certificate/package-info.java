/** Issues the certificates of a swarm's pods and rotates their authorities. Pure except for random keys. */
@NullMarked
package io.claudeflow.swarm.operator.cluster.certificate;

import org.jspecify.annotations.NullMarked;
