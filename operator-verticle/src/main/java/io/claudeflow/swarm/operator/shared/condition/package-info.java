/**
 * Conditions of the four kinds: all types and reasons ({@link io.claudeflow.swarm.operator.shared.condition.ConditionCatalog}, the source of
 * docs/reference/conditions.md), and updates that keep transition times. Pure; any thread.
 */
@NullMarked
package io.claudeflow.swarm.operator.shared.condition;

import org.jspecify.annotations.NullMarked;
