/** Tests of PDFs, pictures and texts. */
@NullMarked
package io.claudeflow.swarm.documents.sheet;

import org.jspecify.annotations.NullMarked;
