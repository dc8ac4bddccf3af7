/**
 * Client of a Kubernetes API server: discovery, server-side Tables, JSON, server-side apply, streams. Credentials, TLS and
 * proxies follow the rules of kubectl. Requests use plain JSON, because the command line prints what the server returns and has no classes for its kinds. Every call blocks
 * and has a deadline, except streams. Any thread.
 */
@NullMarked
package io.claudeflow.swarm.client.kube;

import org.jspecify.annotations.NullMarked;
