/**
 * Takes a swarm from another release to this one (ADR 17). Pure; any thread.
 *
 * <ol>
 * <li>The workloads stay as they are, while one trial pod starts each new image.
 * <li>The workloads get their new templates, and the pods of the hive-mind are deleted together. The mesh operator has no pod until they are gone.
 * <li>The new mesh operator replaces the pod of each agent when the agent's steps have ended.
 * </ol>
 *
 * The stage follows from the existing objects alone, so the operator may restart at any time.
 */
@NullMarked
package io.claudeflow.swarm.operator.cluster.upgrade;

import org.jspecify.annotations.NullMarked;
