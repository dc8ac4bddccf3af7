/** Downloads and uploads of large files, over HTTP and with S3. All methods block. */
@NullMarked
package io.claudeflow.swarm.kit.transfer;

import org.jspecify.annotations.NullMarked;
