/**
 * Clients of a swarm's own services: finds their addresses from the machine where the command runs, gets tokens and sends requests.
 * Blocking.
 */
@NullMarked
package io.claudeflow.swarm.client.service;

import org.jspecify.annotations.NullMarked;
