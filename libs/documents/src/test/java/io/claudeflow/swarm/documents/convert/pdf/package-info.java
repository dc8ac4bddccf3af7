/** Tests of the reading of pages. */
@NullMarked
package io.claudeflow.swarm.documents.convert.pdf;

import org.jspecify.annotations.NullMarked;
