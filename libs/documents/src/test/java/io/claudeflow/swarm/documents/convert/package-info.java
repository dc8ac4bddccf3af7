/** Tests of PDFs, pictures and texts. */
@NullMarked
package io.claudeflow.swarm.agent.document.convert;

import org.jspecify.annotations.NullMarked;
