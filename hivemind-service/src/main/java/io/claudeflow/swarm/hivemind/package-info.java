/**
 * One replica of a swarm's hive-mind: creates and connects all other packages. {@code Main} runs it as a process, the local kubelet as an
 * {@link io.claudeflow.swarm.kit.app.ServiceVerticle}. The whole replica runs on one Vert.x context; Raft's own threads stay in its adapter.
 */
@NullMarked
package io.claudeflow.swarm.hivemind;

import org.jspecify.annotations.NullMarked;
