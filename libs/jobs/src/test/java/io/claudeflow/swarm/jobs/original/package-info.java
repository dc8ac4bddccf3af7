/** Tests of the documents of items. */
@NullMarked
package io.claudeflow.swarm.jobs.original;

import org.jspecify.annotations.NullMarked;
