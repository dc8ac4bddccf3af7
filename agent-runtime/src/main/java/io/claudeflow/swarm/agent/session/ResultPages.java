package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.ReadResults;
import io.claudeflow.swarm.mesh.agent.v1.ResultPage;
import io.claudeflow.swarm.mesh.agent.v1.Said;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads, page by page, earlier results that did not fit into the step's assignment. Used on one Vert.x context. */
final class ResultPages extends PendingRequests<List<Said>> {
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    private final Step step;

    ResultPages(Context context, Step step, Consumer<AgentFrame> out) {
        super(context, out, DEADLINE, "pages of results", "the hive-mind is away");
        this.step = step;
    }

    Step step() {
        return step;
    }

    /** All results of the subtask that has this result file. */
    Future<List<Said>> read(String file) {
        return read(file, new ArrayList<>());
    }

    private Future<List<Said>> read(String file, List<Said> known) {
        return say(number -> AgentFrame.newBuilder()
                .setReadResults(ReadResults.newBuilder()
                        .setStep(step)
                        .setNumber(number)
                        .setFile(file)
                        .setFrom(known.size()))
                .build()).compose(page -> {
                    known.addAll(page);
                    return page.isEmpty() ? Future.succeededFuture(known) : read(file, known);
                });
    }

    void answered(ResultPage page) {
        complete(page.getNumber(), page.getSaidList());
    }
}
