/** Downloads and uploads of large files, over HTTP and with S3. All methods block. */
@NullMarked
package io.claudeflow.swarm.kit.download;

import org.jspecify.annotations.NullMarked;
