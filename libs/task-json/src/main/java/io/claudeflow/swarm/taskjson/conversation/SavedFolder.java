package io.claudeflow.swarm.taskjson.conversation;

import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a conversation's checkpoint finds the {@link Changes} of its folder. With neither an archive nor inline content, it has none. This is a
 * stored format.
 *
 * @param inline a small archive in Base64
 * @param missing what does not come back with it; empty: nothing
 */
public record SavedFolder(@Nullable StoredArchive archive, @Nullable String inline, List<String> emptyFolders,
        String missing) {
    /** Begins {@code missing} if the folder has changed since it was last saved. */
    public static final String UNSAVED = "the latest changes of its files, which could not be saved: ";
}
