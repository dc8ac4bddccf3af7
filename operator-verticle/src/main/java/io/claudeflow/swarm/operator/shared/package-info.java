/** What both operators use. It depends on neither of them. */
@NullMarked
package io.claudeflow.swarm.operator.shared;

import org.jspecify.annotations.NullMarked;
