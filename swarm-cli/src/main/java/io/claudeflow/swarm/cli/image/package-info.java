/** Says which program each image runs, for the local kubelet. Its subpackages have the entry points that need more than one service's code. */
@NullMarked
package io.claudeflow.swarm.cli.image;

import org.jspecify.annotations.NullMarked;
