/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.neural.adapter.llm;

import org.jspecify.annotations.NullMarked;
