/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.documents.table;

import org.jspecify.annotations.NullMarked;
