/** Tests of PDFs, pictures and texts. */
@NullMarked
package io.claudeflow.swarm.documents.convert;

import org.jspecify.annotations.NullMarked;
