/**
 * The four kinds of {@code swarm.claudeflow.io/v1alpha1} and their custom resource definitions. {@code spec} and {@code status} are
 * immutable records, with one package per kind; no I/O, no threads. Used by the operators, the command line and the end-to-end tests.
 *
 * <p>An absent list or map reads as an empty one, and is not written. Any other absent field is null, which means "not set": its default is
 * in its description, and is applied where the field is used.
 */
@NullMarked
package io.claudeflow.swarm.api.v1alpha1;

import org.jspecify.annotations.NullMarked;
