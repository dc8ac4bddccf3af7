/**
 * The rules of a vote on patches. Several candidates (3 by default) each change a copy of a task's inputs, and one patch wins. The check is the
 * command that a patch has to pass; in a task without one, a candidate passes by completing. {@code PatchVote} takes a vote through these states.
 * They are not stored, but follow from the task's steps and its decision.
 *
 * <pre>
 *  BASELINE    The check runs on the unchanged inputs. Skipped without a check, or with baseline: false.
 *     |  +--- stopIfPassing, and it has passed (not in a follow-up) ------------&gt; COMPLETED, no patch
 *     |  +--- it cannot start or finds no agent; stopIfMissing, and it lacks
 *     |       a dependency; requireProof, and it rules out a proof -------------&gt; FAILED
 *     v
 *  DIVIDING    Only in turn, after a baseline with findings in many files: coordinator --&gt; parts, side by side (Division).
 *     v
 *  WORKING     candidate --&gt; check --&gt; proof, if its patch needs one. At once, for all candidates in parallel; in turn, for one.
 *     |  ^     A baseline that has failed within a minute runs once more beside the first candidates.
 *     |  +--- no step is open and no patch is proven: a further round (Repairs)
 *     |  +--- in turn, without a further round: the review of the patch; then the next candidate, unless the patch ends the vote (Turns)
 *     |
 *     | no step is open, also after an early stop, and there is no further round or turn
 *     v
 *  RANKING     The finalists are the distinct patches of the best rank.
 *     |  +--- none has passed; requireProof, and none is proven; in turn, the
 *     |       last candidate has failed, and all patches are doubtful ----------&gt; FAILED
 *     |  +--- several finalists --&gt; BALLOTS
 *     | one finalist                   |
 *     v                                |
 *  CHOSEN &lt;----------------------------+
 *     |  +--- the baseline has passed, and the winner changes files and has rank 5 or 6
 *     |       --&gt; INVALID FILES: the check runs with those files made invalid, which can only add a warning
 *     v              |
 *  COMPLETED &lt;-------+     The task's result is the winner's answer.
 * </pre>
 *
 * A baseline or a check that seems to need the network fails the task, unless a patch has passed ({@code NetworkStop}). The task's deadline fails it in every state before CHOSEN, even if a patch has passed. After CHOSEN, the deadline completes it.
 *
 * <h2>A wide failure</h2>
 * A part cannot be judged alone, because its findings may come from the files of another part. So parts have no check. The first candidate merges
 * their patches without a model, and is then checked and reviewed like any other. It does not use up one of the task's candidates. The merge leaves out a
 * part that has failed or whose patch alone shows that it weakens the check, and each file that conflicts with an earlier part. Whether a comment
 * silences the checker shows only when the merged patch is checked. A retry keeps the plan and the completed parts, unless the request has changed.
 *
 * <h2>Who wins</h2>
 * Only a patch that has passed can win. The finalists come from the first of these ranks that has a patch, however many candidates the others have.
 * At once and without a check, all patches are finalists.
 * <ol>
 * <li>Proven patches. After a baseline that fails, a patch is proven by passing, unless its tests alone make the check pass, the check is flaky or reads
 * {@code $ANSWER}, or the task has the parameter {@code issue} and no new test fails without the fix. After a baseline that passes, a patch needs a
 * fix and a test, and the check must fail with only its tests. Without a baseline, or after one that was lost, killed or timed out, nothing is proven.
 * <li>Patches that correct existing tests, if the review accepts them. They remove and skip none, and the check fails with only their tests.
 * <li>Patches that would be proven, but whose reviewer objects.
 * <li>Patches that correct existing tests, with an objection or without a review.
 * <li>Other patches that leave the check as it is, and those that weaken it because the request asks for that, if the reviewer agrees.
 * <li>Patches that weaken the check: they remove, skip or adapt tests, silence a checker, or change its settings. Patches that drop code are here
 * too, unless the reviewer agrees that the request needs the removal.
 * <li>Answers that change no file.
 * </ol>
 * In turn, the only finalist is the latest patch of the best rank, and one without an objection comes first. {@code Turns} says which patch ends the
 * vote early, and {@code StepModels} which model a step has.
 *
 * <p>A single finalist wins without ballots. Among several, every candidate has one ballot, even one that has failed, and the most ballots win ({@code Jury}).
 * <ul>
 * <li>No model is asked if more than half of the candidates with a finalist have the same one, or if {@code judge} is off. By default it is on only
 * for prompts. Each candidate with a finalist then votes for its own, and the others abstain.
 * <li>Otherwise, if one finalist has more candidates than any other, these candidates vote for it. For each other candidate, a model judges the
 * finalists except that candidate's own. If that leaves only one, it gets the ballot without a model.
 * <li>A judge abstains if it fails, or has not answered within {@code consensus.deadline} (30 minutes by default).
 * <li>The smallest of the tied patches wins a tie, and the smallest finalist wins if all abstain. Digests decide between equal sizes. Without a
 * check, size counts only after the order of ranks 5, 6 and 7. The task calls such a choice arbitrary.
 * </ul>
 *
 * <h2>Further rounds</h2>
 * Only the candidates of a prompt with a check get further rounds: each at most {@code repairs}, by default 2, or 0 without a baseline. A round
 * begins only when no step is open and no patch is proven. In turn, these rules apply to the present candidate alone, until its review begins.
 * <ul>
 * <li>If no patch has passed, each candidate whose check has failed repairs its patch, unless it has repeated one of its earlier patches or
 * has changed no file.
 * <li>If the baseline and some patches have passed, the candidates whose patch has no test, only tests, or tests that pass without its fix are asked
 * for a test. Candidates whose check has failed repair in that same round. It happens once in a vote, and without {@code requireProof} only in the
 * first third of the task's deadline. If nobody is asked, there is no further round.
 * <li>After that, only those who were asked go on. One whose check now fails repairs while it can. When none can, those whose patch now fails or has
 * rank 6 or 7 return to their earlier patch, in a round beyond the limit. With {@code requireProof}, nobody returns.
 * </ul>
 *
 * <h2>Progress</h2>
 * In turn, a model's candidate begins with the files of the best failed patch before it, or else with the merged parts. Its own patch is still whole,
 * against the unchanged inputs. {@code Progress} decides which patch is the best, from the findings that the checks report. A repair may be cut off
 * or make its patch worse, so the best of a candidate's earlier rounds counts too ({@code BestRound}). If the checker may have
 * stopped early, the turn ends with a review of its failed patch ({@code ProgressReview}). A task that ends without a winner names its best failed
 * patch ({@code UnfinishedPatch}). The checks of an older release report no findings, so none of this applies to its votes.
 *
 * <h2>Early stop and time limit</h2>
 * At once, all open steps are stopped as soon as a proven patch would keep more than half of the candidates with proven patches, even if every undecided candidate
 * proved another one. So two equal proven patches stop a third candidate, but one proven patch does not stop a second. If the task has no
 * baseline, a patch of rank 5 is enough: its majority is counted in that rank, or without a check among all candidates that have passed.
 *
 * <p>When only runs of the check are open and a candidate has passed, they have a time limit: ten times the longest completed run, and at least
 * two minutes. The baseline and the proofs count as completed whether they pass or fail. A run is stopped when it has run that long, and no other
 * step has ended in that time. A stopped check has not passed, and a stopped proof proves nothing. Until a candidate has passed, only the
 * task's timeout for a step stops a check, which has then failed. A check that has failed gets no further attempt.
 *
 * <p>{@code VoteSummary}, {@code TurnReports} and {@code PatchWarnings} word the result, and {@code OlderVotes} has every exception for votes of older releases. The
 * ledger calls {@code PatchVote} on the thread that applies the log. The other classes only read immutable records, so the leader calls them too.
 */
@NullMarked
package io.claudeflow.swarm.hivemind.ledger.patch;

import org.jspecify.annotations.NullMarked;
