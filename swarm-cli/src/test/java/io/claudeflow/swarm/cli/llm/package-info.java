/** Tests of the package with this name. */
@NullMarked
package io.claudeflow.swarm.cli.llm;

import org.jspecify.annotations.NullMarked;
