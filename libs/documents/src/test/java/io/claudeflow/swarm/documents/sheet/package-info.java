/** Tests of PDFs, pictures and texts. */
@NullMarked
package io.claudeflow.swarm.agent.document.sheet;

import org.jspecify.annotations.NullMarked;
