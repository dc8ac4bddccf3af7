/** The process that parses documents for an agent, with Tika, POI, PDFBox and ImageIO. It works on one file at a time. */
@NullMarked
package io.claudeflow.swarm.documents.convert;

import org.jspecify.annotations.NullMarked;
