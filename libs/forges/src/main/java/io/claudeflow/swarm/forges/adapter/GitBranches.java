package io.claudeflow.swarm.forges.adapter;

import io.claudeflow.swarm.forges.Branches;
import io.claudeflow.swarm.forges.ForgeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;

/** Reads and moves the branches of one repository, without a working tree. It fetches single files only where their content decides something. */
record GitBranches(GitRemote remote, Path scratchFolder) implements Branches {
    /** An exchange with the server. */
    private interface Exchange<T> {
        T run() throws IOException;
    }

    /** An exchange that needs the tree of a commit. The files of the draft can be read only while it runs. */
    private interface DraftExchange<T> {
        T run(Draft draft) throws IOException;
    }

    /** The tree that the changes make of the base, with the objects that the server lacks. */
    private record Draft(ObjectId base, ObjectId tree, boolean unchanged, NewObjects objects, List<String> warnings,
            List<Hooks> hooks) {
        Pushed done(ObjectId commit) {
            return new Pushed.Done(commit.name(), warnings, hooks);
        }

        boolean isDirectlyBelow(RevCommit commit) {
            return commit.getParentCount() == 1 && base.equals(commit.getParent(0));
        }
    }

    void checkMayPush() {
        var _ = translated(() -> {
            remote.checkMayPush();
            return true;
        });
    }

    boolean isEmpty(String defaultBranch) {
        return !exists(defaultBranch) && !translated(remote::hasBranches);
    }

    /**
     * Returns the reason if a rule of Gitea keeps an unsigned commit of this token from the branch. It asks to move the branch from one empty commit to
     * another, which are always the same two. The server applies its rules first, and git then refuses the move in any case, because no branch is at the
     * first of them.
     */
    Optional<String> dryRun(String branch) {
        return translated(() -> {
            var objects = new NewObjects();
            var tree = objects.add(Constants.OBJ_TREE, new byte[0]);
            var trial = new Commit(branch, "", List.of(), "Try the rules", Instant.EPOCH, "", Placement.APPEND, "");
            var first = objects.add(Constants.OBJ_COMMIT, SwarmCommits.build(trial, tree));
            var second = objects.add(Constants.OBJ_COMMIT, SwarmCommits.build(trial, tree, first));
            return remote.update(ref(branch), first, second, objects)
                    .filter(reason -> reason.contains("hook declined") && reason.contains("protected"));
        });
    }

    @Override
    public Optional<String> tip(String branch) {
        return Repository.isValidRefName(Constants.R_HEADS + branch)
                ? translated(() -> remote.tip(ref(branch))).map(ObjectId::name)
                : Optional.empty();
    }

    /** The commit of a ref with its full name; empty if there is no such ref. */
    Optional<String> resolve(String ref) {
        return translated(() -> remote.tip(ref)).map(ObjectId::name);
    }

    @Override
    public boolean isReplaceable(String commit) {
        return translated(() -> SwarmCommits.isReplaceable(fetchCommit(id(commit))));
    }

    @Override
    public Pushed push(Commit commit) {
        var ref = ref(commit.branch());
        return withDraft(commit, draft -> {
            if (draft.unchanged()) {
                return new Pushed.Unchanged();
            }
            var tip = remote.tip(ref);
            return commit.placement() == Placement.ON_TIP
                    ? addOnTip(commit, draft, tip)
                    : replaceOrAppend(commit, draft, tip);
        });
    }

    @Override
    public Optional<String> find(Commit commit, String tip) {
        return tip.equals(commit.base())
                ? Optional.empty()
                : withDraft(commit, draft -> findPushed(commit, draft, id(tip))).map(ObjectId::name);
    }

    @Override
    public boolean contains(String tip, String commit) {
        return tip.equals(commit) || translated(() -> ancestor(id(tip), id(commit))).name().equals(commit);
    }

    @Override
    public Merge tryMerge(String tip, String baseTip) {
        return translated(() -> {
            var ancestor = ancestor(id(tip), id(baseTip));
            try (var fetched = new FetchedObjects(scratchFolder)) {
                for (var commit : new HashSet<>(List.of(ancestor, id(tip), id(baseTip)))) {
                    remote.fetch(commit, true, fetched);
                }
                return new TrialMerge(fetched, this::fetchFile).of(ancestor, id(tip), id(baseTip));
            }
        });
    }

    /** The newest commit of the base's history that the tip has too. A merge commit has its base as its last parent. */
    private ObjectId ancestor(ObjectId tip, ObjectId base) throws IOException {
        try (var fetched = new FetchedObjects(scratchFolder)) {
            remote.fetchHistory(tip, base, fetched);
            var own = Set.copyOf(fetched.commits());
            var commit = tip;
            while (own.contains(commit) && fetched.commit(commit).getParentCount() > 0) {
                commit = List.of(fetched.commit(commit).getParents()).getLast().copy();
            }
            return commit;
        }
    }

    private <T> T withDraft(Commit commit, DraftExchange<T> exchange) {
        var base = id(commit.base());
        return translated(() -> {
            try (var fetched = new FetchedObjects(scratchFolder); var archives = new ChangeArchives()) {
                remote.fetch(base, true, fetched);
                var baseTree = fetched.commit(base).getTree();
                var edited = new EditedTree(fetched, baseTree);
                for (var archive : commit.changes()) {
                    archives.apply(archive, edited);
                }
                var warnings = new FileConversions(edited, new GitAttributes(edited, this::fetchFile))
                        .apply(archives.written());
                var objects = new NewObjects();
                var tree = edited.write(objects);
                var hooks = new GitHooks(new EditedTree(fetched, baseTree), this::fetchFile)
                        .above(archives.written().keySet());
                return exchange.run(new Draft(base, tree, tree.equals(baseTree), objects, warnings, hooks));
            }
        });
    }

    private Pushed addOnTip(Commit commit, Draft draft, Optional<ObjectId> tip) throws IOException {
        if (tip.isEmpty()) {
            return new Pushed.ChangedByPerson("");
        }
        return tip.get().equals(draft.base())
                ? move(commit, draft, tip, draft.base())
                : findPushed(commit, draft, tip.get()).map(draft::done)
                        .orElseGet(() -> new Pushed.ChangedByPerson(tip.get().name()));
    }

    /** The message and the author are not compared, because the task's spec may have changed since the push. */
    private Optional<ObjectId> findPushed(Commit commit, Draft draft, ObjectId tip) throws IOException {
        try (var fetched = new FetchedObjects(scratchFolder)) {
            remote.fetchHistory(tip, draft.base(), fetched);
            for (var id : fetched.commits()) {
                var found = fetched.commit(id);
                if (draft.isDirectlyBelow(found) && draft.tree().equals(found.getTree())
                        && found.getCommitTime() == commit.time().getEpochSecond()) {
                    return Optional.of(id);
                }
            }
            return Optional.empty();
        }
    }

    private Pushed replaceOrAppend(Commit commit, Draft draft, Optional<ObjectId> tip) throws IOException {
        if (tip.isEmpty()) {
            return move(commit, draft, tip, draft.base());
        }
        var last = fetchCommit(tip.get());
        boolean appends = commit.placement() == Placement.APPEND;
        if (SwarmCommits.isReplaceable(last)) {
            if (draft.tree().equals(last.getTree())
                    && (appends || draft.isDirectlyBelow(last) || contains(last.name(), commit.base()))) {
                return draft.done(last);
            }
            if (appends) {
                return move(commit, draft, tip, tip.get());
            }
        } else if (!last.name().equals(commit.replaceable())) {
            return new Pushed.ChangedByPerson(last.name());
        }
        try {
            return move(commit, draft, tip, draft.base());
        } catch (ForgeException e) {
            if (e.retryAfter().isPresent()) {
                throw e;
            }
            // A rule may forbid only forced pushes. A commit on top of the old ones gives the pull request the same diff.
            return contains(last.name(), commit.base())
                    ? move(commit, draft, tip, tip.get())
                    : move(commit, draft, tip, tip.get(), draft.base());
        }
    }

    private Pushed move(Commit commit, Draft draft, Optional<ObjectId> tip, ObjectId... parents) throws IOException {
        var ref = ref(commit.branch());
        var id = draft.objects().add(Constants.OBJ_COMMIT, SwarmCommits.build(commit, draft.tree(), parents));
        var refusal = remote.update(ref, tip.orElseGet(ObjectId::zeroId), id, draft.objects());
        if (refusal.isEmpty()) {
            return draft.done(id);
        }
        draft.objects().remove(id);
        if (!remote.tip(ref).equals(tip)) {
            throw ForgeException.unavailable("the branch " + commit.branch() + " has moved during the push",
                    Duration.ZERO);
        }
        throw PushRefusals.explain(commit.branch(), refusal.get());
    }

    private RevCommit fetchCommit(ObjectId id) throws IOException {
        try (var fetched = new FetchedObjects(scratchFolder)) {
            remote.fetch(id, false, fetched);
            return fetched.commit(id);
        }
    }

    private byte[] fetchFile(ObjectId id) throws IOException {
        try (var fetched = FetchedObjects.withFiles(scratchFolder)) {
            remote.fetchFile(id, fetched);
            return fetched.content(id, Constants.OBJ_BLOB);
        }
    }

    private static ObjectId id(String commit) {
        if (!ObjectId.isId(commit)) {
            throw ForgeException.refused("'" + commit + "' is not the SHA-1 of a commit");
        }
        return ObjectId.fromString(commit);
    }

    private static String ref(String branch) {
        if (!Repository.isValidRefName(Constants.R_HEADS + branch)) {
            throw ForgeException.refused("'" + branch + "' is not a valid name of a branch");
        }
        return Constants.R_HEADS + branch;
    }

    private static <T> T translated(Exchange<T> exchange) {
        try {
            return exchange.run();
        } catch (IOException e) {
            throw ForgeException.unavailable("the exchange with the git server has failed: " + e, Duration.ZERO);
        }
    }
}
