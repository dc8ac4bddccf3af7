package io.claudeflow.swarm.forges.adapter;

import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.contract.Reviewers;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** People and CI on a {@link MockServer}. */
record MockReviewers(MockServer server) implements Reviewers {
    @Override
    public void review(String repository, long number, String user, Verdict verdict, String text,
            Map<Integer, String> lines) {
        change(repository, stored -> {
            var item = stored.item(number);
            item.add(verdict.name(), user, text);
            new TreeMap<>(lines).forEach((line, comment) -> item.addThread(line, line, user, comment));
        });
    }

    @Override
    public void reply(String repository, long number, String user, String firstText, String text) {
        change(repository,
                stored -> stored.item(number)
                        .thread(firstText)
                        .comments()
                        .add(stored.item(number).add("remark", user, text)));
    }

    @Override
    public void resolve(String repository, long number, String firstText) {
        change(repository, stored -> stored.item(number).resolved.add(stored.item(number).thread(firstText).id()));
    }

    @Override
    public void report(String repository, Reviews.Pull pull, String name, boolean passed) {
        change(repository, stored -> stored.statuses.add(new MockRepository.Status(pull.tip(), name, passed)));
    }

    @Override
    public void protect(String repository, String branch) {
        change(repository, stored -> stored.protectedBranches.add(branch));
    }

    @Override
    public void forbid(String repository, String prefix) {
        change(repository, stored -> stored.forbiddenPrefixes.add(prefix));
    }

    private void change(String repository, Consumer<MockRepository> action) {
        synchronized (server) {
            action.accept(server.repository(repository));
        }
    }
}
