/** Tests of the text helpers. */
@NullMarked
package io.claudeflow.swarm.kit.text;

import org.jspecify.annotations.NullMarked;
