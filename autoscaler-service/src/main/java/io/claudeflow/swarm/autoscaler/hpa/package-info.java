/** The algorithm of Kubernetes' HorizontalPodAutoscaler (autoscaling/v2). Times are monotonic seconds. */
@NullMarked
package io.claudeflow.swarm.autoscaler.hpa;

import org.jspecify.annotations.NullMarked;
