package io.claudeflow.swarm.jobs.saved;

import java.util.List;

/**
 * What has become of one dropped file, which may be a zip file.
 *
 * @param added the number of new documents
 * @param known the number of documents whose content the table had already
 * @param skipped a sentence for each file, or each kind of files, that gets no row
 */
public record Dropped(int added, int known, List<String> skipped) {}
