package io.claudeflow.swarm.memory.knowledge;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Change;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Adds, reads and reviews findings. Every change is an edit of one entry, so that concurrent reviews are all kept in every backend. */
public final class Findings {
    /** Ordinary writes to it are refused. */
    public static final String NAMESPACE = "swarm.knowledge";

    static final String LESSON = "lesson";
    /** Reads and edits the entries for everybody. */
    static final Caller KEEPER = new Caller.Person("knowledge");

    static final Duration KEPT = Duration.ofDays(30);
    private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");
    private static final Condition ABSENT = new Condition(null, new Condition.Versions(true, Set.of()));
    private static final int QUESTION_SHOWN = 1_000;

    private final Memory memory;
    private final FindingCodec codec;
    private final Votes votes;
    private final Capacity capacity;
    private final InstantSource clock;

    /** @param created false: there was such a finding already */
    public record Added(Judged finding, boolean created) {}

    public Findings(Memory memory, FindingCodec codec, Votes votes, InstantSource clock) {
        this.memory = memory;
        this.codec = codec;
        this.votes = votes;
        this.capacity = new Capacity(memory, codec);
        this.clock = clock;
    }

    /** Throws Forbidden for the namespace of findings. */
    public static void refuseWrite(String namespace) {
        if (namespace.equals(NAMESPACE)) {
            throw new SwarmException(ErrorCode.FORBIDDEN,
                    "the namespace " + NAMESPACE + " is written through /v1/knowledge");
        }
    }

    /**
     * Adds a finding. If another author has written the same, this confirms it.
     *
     * @param echo the caller has only repeated what it has recalled, which confirms nothing
     */
    public Future<Added> add(Caller caller, Finding finding, boolean echo) {
        if (!finding.lesson()) {
            return add(caller, finding.id(), finding, echo);
        }
        return memory.find(KEEPER, entry(finding.idWithoutScript()))
                .map(found -> found.map(stored -> codec.read(stored.entry().value()))
                        .filter(older -> older.id().equals(finding.id())))
                .compose(older -> add(caller, older.isPresent() ? finding.idWithoutScript() : finding.id(), finding,
                        echo));
    }

    private Future<Added> add(Caller caller, String id, Finding finding, boolean echo) {
        var change = new Change(_ -> codec.write(finding), finding.lesson() ? LESSON : "finding", KEPT,
                finding.script() == null ? List.of() : List.of(finding.script()), null, null, null, null);
        return Future.all(finding.basedOn().stream().map(this::stored).toList())
                .compose(_ -> capacity.require())
                .compose(_ -> memory.write(caller, entry(id), change, ABSENT))
                .transform(written -> {
                    if (written.succeeded()) {
                        return judged(id, written.result().stored()).map(added -> new Added(added, true));
                    }
                    boolean exists = written.cause() instanceof SwarmException e
                            && (e.code().equals(MemoryCodes.PRECONDITION_FAILED)
                                    || e.code().equals(MemoryCodes.NOT_SHARED));
                    return exists
                            ? repeated(caller, id, echo).map(known -> new Added(known, false))
                            : Future.failedFuture(written.cause());
                });
    }

    private Future<Judged> repeated(Caller caller, String id, boolean echo) {
        return get(id).compose(known -> echo || known.finding().author().equals(caller.account())
                || known.finding().reviews().stream().anyMatch(review -> review.by().equals(caller.account()))
                        ? Future.succeededFuture(known)
                        : review(caller, id, Finding.Status.CONFIRMED, "found the same", true).otherwise(known));
    }

    /** Fails with NotFound. */
    public Future<Judged> get(String id) {
        return stored(id).compose(stored -> {
            var decision = read(id, stored.entry().value()).decision();
            return decision == null
                    ? judged(id, stored)
                    : settle(id, decision).otherwise(stored).compose(edited -> judged(id, edited));
        });
    }

    private Future<Stored> stored(String id) {
        return Future.succeededFuture()
                .compose(_ -> memory.find(KEEPER, entry(id)))
                .map(found -> found.orElseThrow(() -> notFound(id)));
    }

    private static EntryId entry(String id) {
        if (!ID.matcher(id).matches()) {
            throw notFound(id);
        }
        return new EntryId(NAMESPACE, id);
    }

    private Finding read(String id, @Nullable Value value) {
        var finding = value == null ? null : codec.read(value);
        if (finding == null) {
            throw notFound(id);
        }
        return finding;
    }

    private static SwarmException notFound(String id) {
        return new SwarmException(ErrorCode.NOT_FOUND,
                "there is no finding '" + id + "'; a claim expires after 30 days");
    }

    private Future<Judged> judged(String id, Stored stored) {
        var finding = read(id, stored.entry().value());
        var retracted = finding.basedOn()
                .stream()
                .map(base -> stored(base).map(found -> read(base, found.entry().value()).retracted()).otherwise(false))
                .toList();
        return Future.all(retracted).map(all -> {
            int first = all.list().indexOf(true);
            return Judged.of(id, finding, stored.entry(), first < 0 ? null : finding.basedOn().get(first));
        });
    }

    /** Confirms, disputes or retracts. Only its author and people retract a finding, and no agent confirms its own. */
    public Future<Judged> review(Caller caller, String id, Finding.Status verdict, String reason) {
        return review(caller, id, verdict, reason, false);
    }

    private Future<Judged> review(Caller caller, String id, Finding.Status verdict, String reason, boolean automatic) {
        // An automatic confirmation leaves the expiry of the claim, because agents that run the same script repeat each other without end.
        return edit(id, automatic ? Finding.Status.CLAIM : verdict, finding -> {
            boolean agent = caller instanceof Caller.Agent;
            boolean own = finding.author().equals(caller.account());
            if (agent && verdict == Finding.Status.RETRACTED && !own) {
                throw new SwarmException(ErrorCode.FORBIDDEN,
                        "finding " + id + " is " + finding.author() + "'s; dispute it instead");
            }
            if (agent && verdict == Finding.Status.CONFIRMED && own) {
                throw new SwarmException(ErrorCode.INVALID,
                        "finding " + id + " is your own; another agent has to confirm it");
            }
            return finding.with(new Finding.Review(caller.account(), verdict, reason, clock.instant(), automatic));
        }).compose(edited -> judged(id, edited));
    }

    /** A confirmed finding stays, and a retracted one goes after 30 days. */
    private Future<Stored> edit(String id, Finding.Status verdict, UnaryOperator<Finding> edit) {
        var lifetime = switch (verdict) {
            case CONFIRMED -> Duration.ZERO;
            case RETRACTED -> KEPT;
            case CLAIM, DISPUTED -> null;
        };
        return Future.succeededFuture()
                .compose(_ -> memory.write(KEEPER, entry(id),
                        new Change(before -> codec.write(edit.apply(read(id, before))),
                                null, lifetime, null, null, null, null, null),
                        Condition.NONE))
                .map(Memory.Written::stored);
    }

    /** Lets the agents vote on a finding, unless they do already. */
    public Future<Judged> vote(Caller caller, String id) {
        return get(id).compose(known -> {
            if (known.status() == Finding.Status.RETRACTED) {
                throw new SwarmException(ErrorCode.INVALID, "finding " + id + " is retracted, and takes no vote");
            }
            if (known.finding().decision() != null) {
                return Future.succeededFuture(known);
            }
            var text = known.finding().text();
            var decision = UUID.randomUUID().toString();
            return votes
                    .propose(decision, caller.account(),
                            "Is the finding " + id + " right? "
                                    + text.substring(0, Math.min(text.length(), QUESTION_SHOWN)))
                    .compose(_ -> edit(id, Finding.Status.CLAIM, finding -> finding.voted(decision)))
                    .onSuccess(_ -> follow(id, decision))
                    .compose(edited -> judged(id, edited));
        });
    }

    /** If this gateway fails or stops meanwhile, the next reader of the finding gets the outcome. */
    private void follow(String id, String decision) {
        var _ = votes.pause().compose(_ -> settle(id, decision)).onSuccess(stored -> {
            if (decision.equals(read(id, stored.entry().value()).decision())) {
                follow(id, decision);
            }
        });
    }

    /** Approved confirms, Rejected disputes, and any other end changes nothing. */
    private Future<Stored> settle(String id, String decision) {
        return votes.read(decision).transform(read -> {
            boolean gone = read.cause() instanceof SwarmException e && e.code().equals(ErrorCode.NOT_FOUND);
            if (!gone && (read.failed() || !read.result().state().equals("Closed"))) {
                return stored(id);
            }
            var verdict = switch (gone ? "" : String.valueOf(read.result().outcome())) {
                case "Approved" -> Finding.Status.CONFIRMED;
                case "Rejected" -> Finding.Status.DISPUTED;
                default -> Finding.Status.CLAIM;
            };
            return stored(id).compose(stored -> {
                var counted = read(id, stored.entry().value()).retracted() ? Finding.Status.CLAIM : verdict;
                return edit(id, counted, finding -> decided(finding, decision, counted));
            });
        });
    }

    private Finding decided(Finding finding, String decision, Finding.Status verdict) {
        if (!decision.equals(finding.decision())) {
            return finding;
        }
        return verdict == Finding.Status.CLAIM
                ? finding.voted(null)
                : finding.voted(null)
                        .with(new Finding.Review(Finding.VOTE, verdict, "decision " + decision, clock.instant(),
                                false));
    }
}
