/**
 * Time that stands still while the machine sleeps. Services and the command line measure their timeouts with it. The clock may be read on any
 * thread, and a timer belongs to one Vert.x context.
 */
@NullMarked
package io.claudeflow.swarm.kit.time;

import org.jspecify.annotations.NullMarked;
