/** {@code swarm llm} and {@code swarm usage}: connect and check a swarm's language models, and report their usage. */
@NullMarked
package io.claudeflow.swarm.cli.llm;

import org.jspecify.annotations.NullMarked;
