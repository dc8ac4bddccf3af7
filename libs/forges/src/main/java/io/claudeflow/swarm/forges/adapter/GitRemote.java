package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.RepositoryUrl;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.jspecify.annotations.Nullable;

/**
 * Git's HTTP protocol for one repository: version 2 to read (gitprotocol-v2), and receive-pack to write (gitprotocol-pack). JGit's own transport
 * needs a repository on the disk, reads the user's configuration, and sends all files once the base branch has moved on.
 */
final class GitRemote {
    private static final String UPLOAD = "git-upload-pack";
    private static final String RECEIVE = "git-receive-pack";
    private static final String FLUSH = "0000";
    private static final String DELIMITER = "0001";
    private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(10);
    private static final int MAX_TEXT_BYTES = 64 << 10;
    private static final int MAX_HISTORY_DEPTH = 250;

    private final TokenClient client;
    private final RepositoryUrl repository;
    private final String right;
    private final Path scratchFolder;
    private volatile @Nullable Service uploads;

    /** @param url after redirects */
    private record Service(String name, String url, boolean filters) {}

    /** Takes the payload of each packet. */
    private interface PacketHandler {
        void accept(byte[] payload) throws IOException;
    }

    /** @param right what the token needs, for error messages */
    GitRemote(TokenClient client, RepositoryUrl repository, String right, Path scratchFolder) {
        this.client = client;
        this.repository = repository;
        this.right = right;
        this.scratchFolder = scratchFolder;
    }

    void checkMayPush() throws IOException {
        var _ = discover(RECEIVE);
    }

    Optional<ObjectId> tip(String ref) throws IOException {
        return firstRef(ref, ref::equals);
    }

    boolean hasBranches() throws IOException {
        return firstRef(Constants.R_HEADS, name -> name.startsWith(Constants.R_HEADS)).isPresent();
    }

    private Optional<ObjectId> firstRef(String prefix, Predicate<String> wanted) throws IOException {
        var tips = new ArrayList<ObjectId>();
        var request = line("command=ls-refs") + DELIMITER + line("ref-prefix " + prefix) + FLUSH;
        post(uploads(), HttpRequest.BodyPublishers.ofString(request), QUERY_TIMEOUT, payload -> {
            var fields = new String(payload, UTF_8).strip().split(" ", 3);
            if (tips.isEmpty() && fields.length > 1 && wanted.test(fields[1]) && ObjectId.isId(fields[0])) {
                tips.add(ObjectId.fromString(fields[0]));
            }
        });
        return tips.stream().findFirst();
    }

    /** Fetches one commit without its history. A server without filters sends the files too, which are skipped. */
    void fetch(ObjectId commit, boolean withTrees, FetchedObjects target) throws IOException {
        fetch("commit", commit, line("deepen 1") + filter(withTrees ? "blob:none" : "tree:0"), target);
    }

    /** Fetches the commits that the tip has and the base has not, as far as they are near the tip. */
    void fetchHistory(ObjectId tip, ObjectId base, FetchedObjects target) throws IOException {
        fetch("commit", tip, line("deepen " + MAX_HISTORY_DEPTH) + filter("tree:0") + line("have " + base.name()),
                target);
    }

    void fetchFile(ObjectId file, FetchedObjects target) throws IOException {
        fetch("file", file, "", target);
    }

    private String filter(String specification) throws IOException {
        return uploads().filters() ? line("filter " + specification) : "";
    }

    private void fetch(String kind, ObjectId wanted, String arguments, FetchedObjects target) throws IOException {
        var service = uploads();
        var request = line("command=fetch") + DELIMITER + line("want " + wanted.name()) + arguments
                + line("no-progress") + line("done") + FLUSH;
        try (var pack = new ScratchFile(scratchFolder)) {
            var output = pack.output();
            // The lines before the pack begin with a letter, and not with the number of a band.
            post(service, HttpRequest.BodyPublishers.ofString(request), TRANSFER_TIMEOUT, payload -> {
                if (payload[0] == 1) {
                    output.write(payload, 1, payload.length - 1);
                }
            });
            if (pack.size() == 0) {
                throw ForgeException.refused(repository + " does not send the " + kind + " " + wanted.name()
                        + "; a forced push may have removed it");
            }
            target.read(pack);
        }
    }

    /** Moves the ref if it still has the expected value, which is zero for a new one. Returns the server's reason if it refuses. */
    Optional<String> update(String ref, ObjectId expected, ObjectId commit, NewObjects objects) throws IOException {
        // A missing right is found before the pack is sent, because a server may then close the connection without a reason.
        var service = discover(RECEIVE);
        var report = new ByteArrayOutputStream();
        var messages = new ByteArrayOutputStream();
        try (var request = new ScratchFile(scratchFolder)) {
            var output = new BufferedOutputStream(request.output());
            output.write((packet(expected.name() + " " + commit.name() + " " + ref + "\0 report-status side-band-64k")
                    + FLUSH).getBytes(UTF_8));
            objects.writePack(output);
            output.flush();
            var body = HttpRequest.BodyPublishers
                    .fromPublisher(HttpRequest.BodyPublishers.ofInputStream(() -> request.input(0)), request.size());
            post(service, body, TRANSFER_TIMEOUT, payload -> {
                var band = payload[0] == 1 ? report : messages;
                if (band.size() < MAX_TEXT_BYTES) {
                    band.write(payload, 1, payload.length - 1);
                }
            });
        }
        var lines = new ArrayList<String>();
        readPackets(new ByteArrayInputStream(report.toByteArray()),
                payload -> lines.add(new String(payload, UTF_8).strip()));
        if (lines.isEmpty()) {
            throw new EOFException("the server has not reported the result of the push");
        }
        if (lines.contains("unpack ok") && lines.contains("ok " + ref)) {
            return Optional.empty();
        }
        lines.remove("unpack ok");
        return Optional
                .of(client.quote(String.join("; ", lines).replace("ng " + ref, "") + " "
                        + messages.toString(UTF_8).replaceAll("(?m)^error:", "")));
    }

    private Service uploads() throws IOException {
        var known = uploads;
        if (known == null) {
            known = discover(UPLOAD);
            uploads = known;
        }
        return known;
    }

    private Service discover(String name) throws IOException {
        var request = HttpTransport.request(repository + ".git/info/refs?service=" + name);
        try (var response = new ScratchFile(scratchFolder)) {
            var reply = send(request, name, "advertisement", response);
            // The capabilities are at the beginning, and the refs that may follow are not needed.
            var head = new String(response.input(0).readNBytes(MAX_TEXT_BYTES), UTF_8);
            if (head.contains("object-format=sha256")) {
                throw ForgeException.refused(
                        repository + " names its objects with SHA-256, and the swarm can push only with SHA-1");
            }
            if (name.equals(UPLOAD) && !head.contains("version 2")) {
                throw ForgeException.refused(repository
                        + " does not answer with version 2 of git's protocol; let its proxy pass the header Git-Protocol");
            }
            return new Service(name, reply.uri().resolve("../" + name).toString(),
                    Pattern.compile("fetch=.*\\bfilter\\b").matcher(head).find());
        }
    }

    private void post(Service service, HttpRequest.BodyPublisher body, Duration timeout, PacketHandler handler)
            throws IOException {
        var request = HttpTransport.request(service.url())
                .timeout(timeout)
                .header("Content-Type", "application/x-" + service.name() + "-request")
                .header("Accept", "application/x-" + service.name() + "-result")
                .POST(body);
        try (var response = new ScratchFile(scratchFolder)) {
            var _ = send(request, service.name(), "result", response);
            readPackets(response.input(0), handler);
        }
    }

    private Reply send(HttpRequest.Builder request, String service, String kind, ScratchFile response) {
        var reply = client.sendToGit(service.equals(UPLOAD) ? request.header("Git-Protocol", "version=2") : request,
                response.output());
        if (reply.status() != 200) {
            throw client.refusal(reply, right);
        }
        if (!reply.header("content-type").orElse("").startsWith("application/x-" + service + "-" + kind)) {
            throw ForgeException.refused(repository
                    + " does not answer as a git server; check whether a login page or a proxy is in front of it");
        }
        return reply;
    }

    /** A response that does not end with a flush packet was cut off, and must not be taken for an empty list. */
    private void readPackets(InputStream input, PacketHandler handler) throws IOException {
        int length = -1;
        for (var head = input.readNBytes(4); head.length > 0; head = input.readNBytes(4)) {
            var digits = new String(head, ISO_8859_1);
            if (!digits.matches("\\p{XDigit}{4}")) {
                throw new IOException("the server's answer does not follow git's protocol");
            }
            length = HexFormat.fromHexDigits(digits);
            var payload = input.readNBytes(Math.max(0, length - 4));
            if (payload.length == 0) {
                continue;
            }
            if (payload[0] == 3) {
                throw new IOException(client.quote(new String(payload, UTF_8)));
            }
            if (new String(payload, 0, Math.min(4, payload.length), ISO_8859_1).equals("ERR ")) {
                throw ForgeException
                        .refused(repository + " answers: " + client.quote(new String(payload, UTF_8).substring(4)));
            }
            handler.accept(payload);
        }
        if (length != 0) {
            throw new EOFException("the server's answer ends early");
        }
    }

    private static String line(String text) {
        return packet(text + "\n");
    }

    private static String packet(String text) {
        return HexFormat.of().toHexDigits((short) (text.getBytes(UTF_8).length + 4)) + text;
    }
}
