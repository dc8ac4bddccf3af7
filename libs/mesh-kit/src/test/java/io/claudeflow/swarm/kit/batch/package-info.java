/** Tests of batches. */
@NullMarked
package io.claudeflow.swarm.kit.batch;

import org.jspecify.annotations.NullMarked;
