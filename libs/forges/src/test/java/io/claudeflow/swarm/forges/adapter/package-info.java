/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.forges.adapter;

import org.jspecify.annotations.NullMarked;
