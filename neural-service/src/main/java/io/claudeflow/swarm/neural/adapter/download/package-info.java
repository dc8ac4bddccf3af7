/** Reads models from S3, HTTPS, the Hugging Face hub, files and the release itself. Called on worker threads. */
@NullMarked
package io.claudeflow.swarm.neural.adapter.download;

import org.jspecify.annotations.NullMarked;
