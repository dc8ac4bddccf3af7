// Follows the swarm's tasks, submits one, and uses a topic of its own.
//
//   npm install
//   SWARM_TOKEN=$(swarm token) node client.mjs "$(swarm endpoint hivemind)"
import process from "node:process";
import EventBus from "@vertx/eventbus-bridge-client.js";

/** @typedef {{failureCode: number, message: string}} Failure */
/** @typedef {{body: Record<string, string>}} Message */

const bus = new EventBus(`${process.argv[2]}/eventbus`);
bus.defaultHeaders = { Authorization: `Bearer ${process.env.SWARM_TOKEN}` };

/** @param {string} reason */
function fail(reason) {
  process.stderr.write(`${reason}\n`);
  process.exit(1);
}

/**
 * @param {(body: Record<string, string>) => void} handle
 * @returns {(failure: Failure | null, message: Message) => void}
 */
function onBody(handle) {
  return (failure, message) => (failure ? fail(`${failure.failureCode} ${failure.message}`) : handle(message.body));
}

bus.onclose = () => fail("The connection is closed.");

// The client forgets its handlers when it connects again, so they are registered here.
bus.onopen = () => {
  bus.registerHandler("swarm.tasks", onBody((event) => process.stdout.write(`${event.type} ${event.subject}\n`)));
  bus.registerHandler("app.results", onBody((body) => {
    process.stdout.write(`result: ${body.text.trim()}\n`);
    process.exit(0);
  }));
  bus.send("swarm.tasks.submit", { name: "from-javascript", task: "echo $((6 * 7))", wait: "60s" }, onBody((task) =>
    task.phase === "Completed" ? bus.publish("app.results", { text: task.result }) : fail(`The task is ${task.phase}.`)));
};
