/** The tests that every kind of forge has to pass, and what they need from a server. They run on the thread of the test. */
@NullMarked
package io.claudeflow.swarm.forges.contract;

import org.jspecify.annotations.NullMarked;
