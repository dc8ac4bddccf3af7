/** The model gateway: passes calls of language models through to their providers, with the swarm's keys and within its budgets. */
@NullMarked
package io.claudeflow.swarm.gateway.adapter.http;

import org.jspecify.annotations.NullMarked;
