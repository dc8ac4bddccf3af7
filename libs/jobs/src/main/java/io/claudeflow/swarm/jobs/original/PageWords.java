package io.claudeflow.swarm.jobs.original;

import io.claudeflow.swarm.documents.page.Box;
import io.claudeflow.swarm.documents.page.Page;
import java.util.List;
import java.util.Map;

/**
 * What lies over the picture of a page.
 *
 * @param values the boxes of the item's values on that page, by their JSON pointers
 * @param note a sentence for the person that says why words are missing; empty: none are
 */
public record PageWords(List<Page.Word> words, Map<String, Box> values, String note) {}
