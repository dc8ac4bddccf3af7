/** Tests of PDFs, pictures and texts. */
@NullMarked
package io.claudeflow.swarm.documents;

import org.jspecify.annotations.NullMarked;
