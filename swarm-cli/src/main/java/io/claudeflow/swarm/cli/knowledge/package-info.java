/** Shows the findings of a swarm. On the thread of the command. */
@NullMarked
package io.claudeflow.swarm.cli.knowledge;

import org.jspecify.annotations.NullMarked;
