/** The servers that host repositories, issues and pull requests, and the addresses of repositories. Callers use virtual threads. */
@NullMarked
package io.claudeflow.swarm.forges;

import org.jspecify.annotations.NullMarked;
