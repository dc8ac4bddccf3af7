/** What agents have found out: findings and lessons as entries of the memory, their reviews, and the search for them. Used on one Vert.x context. */
@NullMarked
package io.claudeflow.swarm.memory.knowledge;

import org.jspecify.annotations.NullMarked;
