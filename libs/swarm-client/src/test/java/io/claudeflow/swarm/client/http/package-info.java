@NullMarked
package io.claudeflow.swarm.client.http;

import org.jspecify.annotations.NullMarked;
