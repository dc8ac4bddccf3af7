/**
 * GitHub, GitLab, Gitea and Forgejo behind the interface {@code Forge}: their REST APIs for pull requests and issues, and git's HTTP protocol for
 * branches. The mesh operator calls it on virtual threads, and all calls block.
 */
@NullMarked
package io.claudeflow.swarm.forges.adapter;

import org.jspecify.annotations.NullMarked;
