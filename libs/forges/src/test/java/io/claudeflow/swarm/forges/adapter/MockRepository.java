package io.claudeflow.swarm.forges.adapter;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The state of a repository on a {@link MockServer}, which guards it. */
final class MockRepository {
    final Path folder;
    final Map<String, Boolean> settings = new HashMap<>(
            Map.of("archived", false, "has_pull_requests", true, "has_issues", true, "drafts", true));
    /** Issues and pull requests share their numbers. */
    final List<Item> items = new ArrayList<>();
    final List<String> labels = List.of("bug", "docs", "swarm");
    final Set<String> protectedBranches = new HashSet<>();
    /** Only the user maintainer may push to the branches whose names begin like this. */
    final Set<String> forbiddenPrefixes = new HashSet<>();
    /** The rules of GitHub's ruleset for all branches. On GitLab, any of them stands for the rule for the protected branches {@code *}. */
    final List<Map<String, ?>> generalRules = new ArrayList<>();
    /** GitLab's push rule, with the names of its REST API. */
    final Map<String, Object> pushRule = new HashMap<>();
    /** What GitHub's older rule enforces on the {@link #protectedBranches}. */
    final Map<String, Object> olderRule = new HashMap<>(Map.of("pattern", "release"));
    /** Oldest first. */
    final List<Status> statuses = new ArrayList<>();
    private long lastId;

    /** What CI has reported for a commit. */
    record Status(String commit, String name, boolean passed) {}

    /** The comments on lines of the file named file, in the diff between these commits. A negative line is on its left side. */
    record Discussion(int first, int line, String base, String commit, List<Event> comments) {
        long id() {
            return comments.getFirst().id();
        }
    }

    /** Something that has happened to an issue: labeled, title, body, comment, remark, or the verdict of a review. */
    record Event(long id, String type, String user, String text, Instant time) {}

    /** An issue, or a pull request if it has a branch. */
    final class Item {
        final long number = items.size() + 1L;
        final Set<String> labels = new LinkedHashSet<>();
        final List<Event> events = new ArrayList<>();
        final List<Discussion> threads = new ArrayList<>();
        final Set<Long> resolved = new HashSet<>();
        /** The ids of reviews. */
        final Set<Long> dismissed = new HashSet<>();
        final Instant created = Instant.now();
        String author = "swarm";
        String title = "";
        String body = "";
        String branch = "";
        String base = "";
        String tip = "";
        boolean open = true;
        boolean merged;
        boolean draft;
        boolean fromFork;
        Instant updated = Instant.now();

        Event add(String type, String user, String text) {
            updated = Instant.now();
            events.add(new Event(++lastId, type, user, text, updated));
            return events.getLast();
        }

        void addThread(int first, int last, String user, String text) {
            threads.add(new Discussion(first, last, Programs.text(folder, "git", "merge-base", base, branch),
                    Programs.text(folder, "git", "rev-parse", branch),
                    new ArrayList<>(List.of(add("remark", user, text)))));
        }

        Discussion thread(String firstText) {
            return threads.stream()
                    .filter(thread -> thread.comments().getFirst().text().equals(firstText))
                    .findFirst()
                    .orElseThrow();
        }

        /** The hunks of each changed file, by its path. */
        Map<String, String> hunks() {
            var hunks = new TreeMap<String, String>();
            Programs.text(folder, "git", "diff", "--name-only", base + "..." + branch)
                    .lines()
                    .forEach(path -> hunks.put(path,
                            Programs.text(folder, "git", "diff", base + "..." + branch, "--", path)
                                    .replaceFirst("(?s).*?\n@@", "@@")));
            return hunks;
        }

        /** Coarser than git: it is enough that both sides have changed a file. */
        boolean conflicts() {
            return Programs.text(folder, "git", "diff", "--name-only", branch + "..." + base)
                    .lines()
                    .anyMatch(hunks()::containsKey);
        }

        Stream<Event> events(String... types) {
            return events.stream().filter(event -> List.of(types).contains(event.type()));
        }
    }

    MockRepository(Path folder) {
        this.folder = folder;
    }

    boolean has(String setting) {
        return settings.getOrDefault(setting, false);
    }

    boolean hasBranch(String branch) {
        return Files.isDirectory(folder) && !Programs.text(folder, "git", "branch", "--list", branch).isEmpty();
    }

    Optional<byte[]> file(String commit, String path) {
        return Optional.of(path)
                .filter(_ -> !Programs.text(folder, "git", "ls-tree", commit, path).isEmpty())
                .map(_ -> Programs.run(folder, new byte[0], Map.of(), List.of("git", "show", commit + ":" + path)));
    }

    Item add(String title, String body) {
        var item = new Item();
        item.title = title;
        item.body = body;
        items.add(item);
        return item;
    }

    Item addPullRequest(String title, String body, String branch, String base) {
        var item = add(title, body);
        item.branch = branch;
        item.base = base;
        item.tip = Programs.text(folder, "git", "rev-parse", branch);
        return item;
    }

    Item item(long number) {
        return items.get((int) number - 1);
    }

    /** Newest first. */
    Stream<Item> pullRequests(boolean onlyOpen) {
        return items.reversed().stream().filter(item -> !item.branch.isEmpty() && (item.open || !onlyOpen));
    }

    Event editComment(long id, String text) {
        items.forEach(item -> item.events.replaceAll(
                event -> event.id() == id ? new Event(id, event.type(), event.user(), text, event.time()) : event));
        return items.stream()
                .flatMap(item -> item.events.stream())
                .filter(event -> event.id() == id)
                .findFirst()
                .orElseThrow();
    }
}
