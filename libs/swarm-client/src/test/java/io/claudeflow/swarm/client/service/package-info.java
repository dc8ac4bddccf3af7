/** Tests of the clients of a swarm's services. */
@NullMarked
package io.claudeflow.swarm.client.service;

import org.jspecify.annotations.NullMarked;
