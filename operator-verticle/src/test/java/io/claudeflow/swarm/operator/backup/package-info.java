/** Tests. */
@NullMarked
package io.claudeflow.swarm.operator.backup;

import org.jspecify.annotations.NullMarked;
