/** Which models and versions there are, which of them serves, and who may use it. Any thread; methods that write block. */
@NullMarked
package io.claudeflow.swarm.neural.model;

import org.jspecify.annotations.NullMarked;
