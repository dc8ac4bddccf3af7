/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.jobs.repository;

import org.jspecify.annotations.NullMarked;
