/** Tests of PDFs, pictures and texts. */
@NullMarked
package io.claudeflow.swarm.agent.document;

import org.jspecify.annotations.NullMarked;
