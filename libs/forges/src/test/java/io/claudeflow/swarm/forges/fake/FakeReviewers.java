package io.claudeflow.swarm.forges.fake;

import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.contract.Reviewers;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** People and CI on a {@link FakeServer}. */
record FakeReviewers(FakeServer server) implements Reviewers {
    @Override
    public void review(String repository, long number, String user, Verdict verdict, String text,
            Map<Integer, String> lines) {
        var pull = server.repository(repository)
                .pullRequest(number)
                .review(user, FakeRepository.Review.Verdict.valueOf(verdict.name()), text);
        new TreeMap<>(lines).forEach((line, comment) -> pull.remark(user, "file", line, comment));
    }

    @Override
    public void reply(String repository, long number, String user, String firstText, String text) {
        var remarks = server.repository(repository).pullRequest(number).remarks;
        var first = find(remarks, firstText);
        remarks.add(remarks.indexOf(first) + 1, new Reviews.Remark(user, false, first.path(), first.spans(), text));
    }

    @Override
    public void resolve(String repository, long number, String firstText) {
        var remarks = server.repository(repository).pullRequest(number).remarks;
        var first = find(remarks, firstText);
        remarks.removeIf(remark -> remark.path().equals(first.path()) && remark.spans().equals(first.spans()));
    }

    private static Reviews.Remark find(List<Reviews.Remark> remarks, String text) {
        return remarks.stream().filter(remark -> remark.text().equals(text)).findFirst().orElseThrow();
    }

    @Override
    public void report(String repository, Reviews.Pull pull, String name, boolean passed) {
        var failed = server.repository(repository).pullRequest(pull.number()).failedChecks;
        failed.removeIf(check -> check.name().equals(name));
        if (!passed) {
            failed.add(new Reviews.FailedCheck(name, "about " + name, "https://ci.invalid/" + name));
        }
    }

    @Override
    public void protect(String repository, String branch) {
        server.repository(repository).protectedBranches.add(branch);
    }

    @Override
    public void forbid(String repository, String prefix) {
        server.repository(repository).forbiddenPrefixes.add(prefix);
    }
}
