package io.claudeflow.swarm.taskjson.conversation;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where a conversation's checkpoint finds the {@link Changes} of its folder. With neither an archive nor inline content, it has none. This is a
 * stored format.
 *
 * @param inline a small archive in Base64
 * @param missing what does not come back with it; empty: nothing
 * @param passed the folder as it was when the model was asked for a test; null: it was not asked
 * @param unsaved whether the folder has changed since it was last saved
 */
public record SavedFolder(@Nullable StoredArchive archive, @Nullable String inline, List<String> emptyFolders,
        String missing, @Nullable SavedFolder passed, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean unsaved) {
    public SavedFolder {
        unsaved = unsaved || ReleasedEntries.saysUnsaved(missing);
    }

    public SavedFolder(@Nullable StoredArchive archive, @Nullable String inline, List<String> emptyFolders,
            String missing) {
        this(archive, inline, emptyFolders, missing, null, false);
    }

    public SavedFolder withPassed(@Nullable SavedFolder earlier) {
        return new SavedFolder(archive, inline, emptyFolders, missing, earlier, unsaved);
    }

    /** Whether its archive has to stay, because the conversation may return to it. */
    public boolean sharesArchiveWithPassed() {
        return passed != null && Objects.equals(archive, passed.archive());
    }
}
