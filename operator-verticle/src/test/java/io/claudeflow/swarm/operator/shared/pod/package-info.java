/** Tests of the explanations for failing pods. */
@NullMarked
package io.claudeflow.swarm.operator.shared.pod;

import org.jspecify.annotations.NullMarked;
