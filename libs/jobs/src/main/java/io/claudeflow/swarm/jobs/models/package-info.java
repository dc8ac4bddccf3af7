/** Selects and connects the language models of a swarm, stores their keys, and finds their prices. The calls block. */
@NullMarked
package io.claudeflow.swarm.jobs.models;

import org.jspecify.annotations.NullMarked;
