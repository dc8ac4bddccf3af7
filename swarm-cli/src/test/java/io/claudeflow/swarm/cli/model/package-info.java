/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.cli.model;

import org.jspecify.annotations.NullMarked;
