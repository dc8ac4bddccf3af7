/** Says which program each image runs, for the local kubelet. */
@NullMarked
package io.claudeflow.swarm.localswarm.image;

import org.jspecify.annotations.NullMarked;
