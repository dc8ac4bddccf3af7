package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.claudeflow.swarm.forges.Branches;
import io.claudeflow.swarm.forges.ForgeException;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Writes the swarm's commits, and recognises those that it may replace. Repositories keep both marks of such a commit for good, so never change them:
 *
 * <ul>
 * <li>Its author and its committer have the swarm's name and address.
 * <li>Or it has another author, and ends with a trailer that has the hash of the rest of the commit. A person may use the same name, but the hash no
 * longer fits once they amend or rebase the commit.
 * </ul>
 */
final class SwarmCommits {
    private static final String NAME = "Swarm";
    private static final String EMAIL = "swarm@noreply.invalid";
    /** The committer of a commit that must stay. It differs from {@link #NAME}, so every release takes that commit for a person's. */
    private static final String FOLLOW_UP_NAME = "Swarm follow-up";
    private static final String TRAILER = "\nSwarm-Checksum: ";
    private static final int CHECKSUM_DIGITS = 16;
    private static final Pattern AUTHOR = Pattern.compile("([^<>\\p{Cc}]+) <([^<>\\p{Cc}]+)>");

    private SwarmCommits() {}

    static byte[] build(Branches.Commit commit, ObjectId tree, ObjectId... parents) throws IOException {
        boolean stays = commit.placement() == Branches.Placement.ON_TIP;
        boolean named = !commit.author().isEmpty();
        var author = named ? namedAuthor(commit) : new PersonIdent(NAME, EMAIL, commit.time(), ZoneOffset.UTC);
        var builder = new CommitBuilder();
        builder.setTreeId(tree);
        builder.setParentIds(parents);
        builder.setAuthor(author);
        builder.setCommitter(stays && isSwarm(author)
                ? new PersonIdent(FOLLOW_UP_NAME, EMAIL, commit.time(), ZoneOffset.UTC)
                : author);
        builder.setMessage(commit.message().replace("\0", "").strip() + "\n");
        if (named && !stays) {
            builder.setMessage(builder.getMessage() + trailer(builder.build()));
        }
        return builder.build();
    }

    private static PersonIdent namedAuthor(Branches.Commit commit) {
        var parts = AUTHOR.matcher(commit.author());
        if (!parts.matches()) {
            throw ForgeException.refused("spec.pullRequest.author has to be of the form Name <address>");
        }
        return new PersonIdent(parts.group(1).strip(), parts.group(2), commit.time(), ZoneOffset.UTC);
    }

    static boolean isReplaceable(RevCommit commit) {
        if (Stream.of(commit.getAuthorIdent(), commit.getCommitterIdent())
                .allMatch(person -> person != null && isSwarm(person))) {
            return true;
        }
        var text = new String(commit.getRawBuffer(), ISO_8859_1);
        int start = text.lastIndexOf(TRAILER);
        return start >= 0 && text.substring(start).equals(trailer(text.substring(0, start).getBytes(ISO_8859_1)));
    }

    private static boolean isSwarm(PersonIdent person) {
        return person.getName().equals(NAME) && person.getEmailAddress().equals(EMAIL);
    }

    private static String trailer(byte[] commit) {
        return TRAILER + NewObjects.idOf(Constants.OBJ_COMMIT, commit).name().substring(0, CHECKSUM_DIGITS) + "\n";
    }
}
