package io.claudeflow.swarm.e2e;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Passes a running {@link LocalSwarm} to the constructor or the methods of a test class. It runs examples/memory-cluster.yaml: one replica,
 * one agent and a memory. The classes take turns, so each has the swarm to itself, but it finds the tasks and entries of the others, and
 * must leave the swarm working.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SharedSwarm.class)
@ResourceLock("shared swarm")
@interface OnSharedSwarm {}
