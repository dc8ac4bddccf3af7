/** Tests of the package with this name. */
@NullMarked
package io.claudeflow.swarm.jobs.models;

import org.jspecify.annotations.NullMarked;
