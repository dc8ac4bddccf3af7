/**
 * Compiler checks that Error Prone lacks, and what applies to all tests. Every other module's build loads them into javac and JUnit;
 * nothing of the product calls them.
 */
@NullMarked
package io.claudeflow.swarm.checks;

import org.jspecify.annotations.NullMarked;
