/**
 * Shared parts of the generated schemas: patterns, and customizers for what the CRD generator has no annotations for. The customizers run
 * only in the build.
 */
@NullMarked
package io.claudeflow.swarm.api.v1alpha1.schema;

import org.jspecify.annotations.NullMarked;
