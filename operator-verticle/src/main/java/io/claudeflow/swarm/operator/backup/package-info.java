/** The backup pod: it saves the parts of a swarm in one file, keeps and prunes the files, and restores a new swarm. It knows the format of no part. Blocking, on one thread of its own. */
@NullMarked
package io.claudeflow.swarm.operator.backup;

import org.jspecify.annotations.NullMarked;
