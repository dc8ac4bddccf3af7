/**
 * The {@code swarm} command: starts and stops local swarms, and replaces kubectl for people without it. This package has the composition
 * root; each group of commands lies beside the code that serves it. A command runs on the main thread and may block; several streams are read
 * concurrently on virtual threads.
 */
@NullMarked
package io.claudeflow.swarm.cli;

import org.jspecify.annotations.NullMarked;
