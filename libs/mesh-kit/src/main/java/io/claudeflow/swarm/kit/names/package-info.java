/**
 * The addresses that pods listen on and, without cluster DNS, the names of pods. A resolver for the JDK (JEP 418), loaded at the first
 * lookup, reads the names from a hosts file of the local kubelet. Any thread.
 */
@NullMarked
package io.claudeflow.swarm.kit.names;

import org.jspecify.annotations.NullMarked;
