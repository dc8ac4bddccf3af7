/** The home of vendor types, and what the three APIs have in common. */
@NullMarked
package io.claudeflow.swarm.neural.adapter;

import org.jspecify.annotations.NullMarked;
