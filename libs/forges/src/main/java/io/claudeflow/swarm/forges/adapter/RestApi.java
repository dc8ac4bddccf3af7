package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.forges.ForgeException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Requests with JSON, and their pages and ETags.
 *
 * @param root what the paths of requests are appended to
 * @param right what the token needs for these requests, for error messages
 */
record RestApi(TokenClient client, ReplyCache cache, String root, String right) {
    private static final Pattern NEXT_QUERY = Pattern.compile("<[^>?]*\\?([\\w.~%&=+:,/*-]*)>\\s*;\\s*rel=\"?next\\b");
    private static final int MAX_PAGES = 1_000;
    private static final int MAX_LIST_BYTES = 24 << 20;

    static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    RestApi below(String path, String neededRight) {
        return new RestApi(client, cache, root + path, neededRight);
    }

    JsonNode get(String path) {
        return json(read(path));
    }

    /** False if the server answers 403 or 404. */
    boolean mayRead(String path) {
        int status = read(path).status();
        return status != 403 && status != 404;
    }

    /** Empty if the server answers 404. */
    Optional<JsonNode> getIfPresent(String path) {
        var reply = read(path);
        return reply.status() == 404 ? Optional.empty() : Optional.of(json(reply));
    }

    /** Reads something that is no JSON. Empty if the server answers 404. */
    Optional<FirstBytes> download(String path, int maxBytes) {
        var content = new FirstBytes(maxBytes);
        var reply = client.sendToApi(HttpTransport.request(root + path), content);
        if (reply.status() != 200 && reply.status() != 404) {
            throw client.refusal(reply, right);
        }
        return reply.status() == 200 ? Optional.of(content) : Optional.empty();
    }

    /** Returns a reply with an error too. */
    Reply read(String path) {
        var key = client.account().id() + root + path;
        var cached = cache.find(key);
        var request = request(root + path);
        cached.flatMap(earlier -> earlier.header("etag")).ifPresent(tag -> request.header("If-None-Match", tag));
        var reply = client.sendToApi(request);
        if (reply.status() == 304) {
            return cached.map(earlier -> earlier.revalidatedBy(reply)).orElse(reply);
        }
        cache.offer(key, reply);
        return reply;
    }

    /** The items of all pages. */
    List<JsonNode> list(String path) {
        return list(path, "");
    }

    /** @param pointer where each page has its items */
    List<JsonNode> list(String path, String pointer) {
        var items = new ArrayList<JsonNode>();
        var _ = scan(path, pointer, MAX_LIST_BYTES, item -> {
            items.add(item);
            return false;
        });
        return items;
    }

    /** Like {@link #list(String, String)}, but empty if the server answers 403 or 404. */
    Optional<List<JsonNode>> listIfAllowed(String path, String pointer) {
        return mayRead(path) ? Optional.of(list(path, pointer)) : Optional.empty();
    }

    /** Reads pages until an item matches, and keeps only one of them in memory. */
    Optional<JsonNode> find(String path, Predicate<JsonNode> wanted) {
        return scan(path, "", Long.MAX_VALUE, wanted);
    }

    private Optional<JsonNode> scan(String path, String pointer, long maxBytes, Predicate<JsonNode> wanted) {
        var resource = path.replaceFirst("\\?.*", "");
        var page = path;
        long bytes = 0;
        long seen = 0;
        for (int count = 0; count < MAX_PAGES && bytes < maxBytes; count++) {
            var reply = read(page);
            bytes += reply.heapBytes();
            var items = json(reply).at(pointer);
            seen += items.size();
            var found = items.valueStream().filter(wanted).findFirst();
            var next = NEXT_QUERY.matcher(reply.header("link").orElse(""));
            if (found.isPresent()) {
                return found;
            } else if (next.find()) {
                // An empty page can have a successor, because GitLab removes unreadable notes after paging.
                // Only the link's query is taken, so the token goes nowhere else, and a server that does not know its public address works.
                page = resource + "?" + next.group(1).replaceAll("%(?!\\p{XDigit}{2})", "%25");
            } else if (reply.status() == 304 && isFull(page, items)) {
                // The ETag covers only the body, so a page that has not changed may have got a successor.
                page = following(page);
            } else if (path.endsWith("&page=1") && !items.isEmpty()
                    && seen < reply.number("x-total-count").orElse(0L)) {
                // Some lists of Gitea have no links, and tell only their length.
                page = following(page);
            } else {
                return found;
            }
        }
        throw ForgeException.refused("the list " + root + resource + " is too long to be read");
    }

    private static boolean isFull(String page, JsonNode items) {
        return page.matches(".*[?&]per_page=" + items.size() + "(&.*)?");
    }

    private static String following(String page) {
        var number = Pattern.compile("(?<=[?&]page=)\\d{1,6}").matcher(page);
        return number.find()
                ? number.replaceFirst(String.valueOf(Integer.parseInt(number.group()) + 1))
                        .replaceAll("&after=[^&]*", "")
                : page + "&page=2";
    }

    JsonNode write(String method, String path, Map<String, ?> body) {
        return json(tryWrite(method, path, body));
    }

    /** Returns a reply with an error too. */
    Reply tryWrite(String method, String path, Map<String, ?> body) {
        client.account().awaitWrite();
        return send(method, root + path, body);
    }

    /** It is no error if there is nothing to delete. */
    void delete(String path) {
        client.account().awaitWrite();
        var reply = client.sendToApi(request(root + path).DELETE());
        if (!reply.isSuccess() && reply.status() != 404) {
            throw client.refusal(reply, right);
        }
    }

    /** Finds a missing right without a change: servers check the token before they refuse a request that lacks its required fields. */
    void checkMayPost(String path) {
        var reply = tryWrite("POST", path, Map.of());
        if (reply.status() != 400 && reply.status() != 422) {
            throw client.refusal(reply, right);
        }
    }

    /** Sends a query of GraphQL, whose errors come with the status 200, and returns its data. */
    JsonNode query(String url, String query, Map<String, ?> variables) {
        var reply = send("POST", url, Map.of("query", query, "variables", variables));
        var result = json(reply);
        if (result.path("errors").findValuesAsText("type").stream().anyMatch(type -> type.startsWith("RATE_LIMIT"))) {
            throw client.limitReached(reply);
        }
        if (result.hasNonNull("errors")) {
            throw ForgeException
                    .refused(url + " answers " + client.quote(reply.explanation()) + "; the token needs " + right);
        }
        return result.path("data");
    }

    /** Throws if the reply is an error. */
    JsonNode json(Reply reply) {
        if (!reply.isSuccess() && reply.status() != 304) {
            throw client.refusal(reply, right);
        }
        var json = reply.json();
        if (json.isMissingNode() && reply.status() != 204) {
            throw ForgeException.refused(
                    root + " does not answer with JSON; check whether a login page or a proxy is in front of it");
        }
        return json;
    }

    private Reply send(String method, String url, Map<String, ?> body) {
        return client.sendToApi(request(url).header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(Reply.JSON.valueToTree(body).toString())));
    }

    private static HttpRequest.Builder request(String url) {
        return HttpTransport.request(url).header("Accept", "application/json");
    }
}
