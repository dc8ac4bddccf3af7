/** Tests of conditions and of the page that lists them. */
@NullMarked
package io.claudeflow.swarm.operator.shared.condition;

import org.jspecify.annotations.NullMarked;
