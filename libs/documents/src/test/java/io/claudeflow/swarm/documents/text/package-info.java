/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.documents.text;

import org.jspecify.annotations.NullMarked;
