/**
 * Shows a document to a person: the pictures of its pages, their words, and the box around a value. Open {@link
 * io.claudeflow.swarm.documents.page.ShownDocument} first. All objects are immutable. The converter process parses and draws the files, so the methods of
 * a document block.
 */
@NullMarked
package io.claudeflow.swarm.documents.page;

import org.jspecify.annotations.NullMarked;
