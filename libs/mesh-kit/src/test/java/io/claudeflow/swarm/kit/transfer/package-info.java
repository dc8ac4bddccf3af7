/** Tests of the S3 client. */
@NullMarked
package io.claudeflow.swarm.kit.transfer;

import org.jspecify.annotations.NullMarked;
