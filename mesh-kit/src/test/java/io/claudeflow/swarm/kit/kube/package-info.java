/** Tests of the kube package. */
@NullMarked
package io.claudeflow.swarm.kit.kube;

import org.jspecify.annotations.NullMarked;
