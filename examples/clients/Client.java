// Follows the swarm's tasks and submits one, over a plain WebSocket. It needs only Java 25, and prints the frames as they are.
//
//   SWARM_TOKEN=$(swarm token) java Client.java "$(swarm endpoint hivemind)"
import module java.net.http;

void main(String[] arguments) {
    var reply = new CompletableFuture<String>();
    var listener = new WebSocket.Listener() {
        private final StringBuilder parts = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            parts.append(part);
            if (last) {
                var frame = parts.toString();
                parts.setLength(0);
                IO.println(frame);
                if (frame.contains("\"address\":\"my-reply\"") || frame.contains("\"type\":\"err\"")) {
                    reply.complete(frame);
                }
            }
            return WebSocket.Listener.super.onText(socket, part, last);
        }
    };
    var url = URI.create(arguments[0].replaceFirst("^http", "ws") + "/eventbus/websocket");
    var socket = HttpClient.newHttpClient().newWebSocketBuilder().buildAsync(url, listener).join();
    socket.sendText("""
            {"type": "register", "address": "swarm.tasks", "headers": {"Authorization": "Bearer %s"}}
            """.formatted(System.getenv("SWARM_TOKEN")), true).join();
    socket.sendText("""
            {"type": "send", "address": "swarm.tasks.submit", "replyAddress": "my-reply",
             "body": {"name": "from-java", "task": "echo $((6 * 7))", "wait": "60s"}}
            """, true).join();
    System.exit(reply.orTimeout(70, TimeUnit.SECONDS).join().contains("\"phase\":\"Completed\"") ? 0 : 1);
}
