// Uses the addresses that the example leaves out, with the official client. Arguments: the URLs of the hive-mind and of the memory.
import assert from "node:assert/strict";
import process from "node:process";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";
import EventBus from "@vertx/eventbus-bridge-client.js";

async function connect(token) {
  const bus = new EventBus(`${process.argv[2]}/eventbus`);
  bus.defaultHeaders = { Authorization: `Bearer ${token}` };
  bus.onclose = () => assert.fail("the hive-mind has closed the connection");
  await new Promise((opened) => (bus.onopen = opened));
  return {
    ask: async (address, body) => (await promisify(bus.send).call(bus, address, body)).body,
    next: (address, type) =>
      new Promise((found, failed) =>
        bus.registerHandler(address, (error, message) => (error ? failed(error) : message.body.type === type && found(message.body)))),
  };
}

const person = await connect(process.env.SWARM_TOKEN);
const agent = await connect(process.env.AGENT_TOKEN);

// A watch begins a moment after its registration, so the entry is written until it is seen.
const change = person.next("swarm.memory.bus", "swarm.memory.written");
do {
  const headers = { Authorization: `Bearer ${process.env.SWARM_TOKEN}` };
  const answer = await globalThis.fetch(`${process.argv[3]}/v1/memory/bus/note`, { method: "PUT", headers, body: "seen" });
  process.stderr.write(answer.ok ? "" : `the memory answers ${await answer.text()}\n`);
} while (!(await Promise.race([change, setTimeout(200)])));
assert.match(JSON.stringify((await change).entry), /note/);

const voted = person.next("swarm.decisions", "swarm.decision.voted");
// By default only nine agents vote, and the autoscaler may have added more.
const consensus = { voters: { pick: "all", max: 100 } };
const { id } = await person.ask("swarm.decisions.propose", { question: "Over the bus?", consensus });
await assert.rejects(person.ask("swarm.decisions.vote", { id, choice: "for" }), { failureCode: 403 });
await agent.ask("swarm.decisions.vote", { id, choice: "for" });
assert.deepEqual((await voted).data, { uid: id, question: "Over the bus?", round: 1, agent: "research-swarm-coder-0" });

const task = 'swarm-agent reply "$(swarm-agent recv --topic bus --wait 60s) Yes."';
const { uid } = await person.ask("swarm.tasks.submit", { task, agentSelector: { name: "coder-0" } });
assert.equal((await person.ask("swarm.agents.coder-0", { topic: "bus", text: "May I?", wait: "60s" })).answer, "May I? Yes.");
assert.equal((await person.ask("swarm.tasks.read", { uid, wait: "60s" })).phase, "Completed");

const inputs = [{ name: "x", datatype: "FP32", shape: [1, 48], data: [...Array(48).keys()] }];
assert.deepEqual((await person.ask("swarm.models.infer", { model: "pattern-recognition-v1", inputs })).outputs[0].shape, [1, 12]);
await assert.rejects(person.ask("swarm.models.infer", { model: "none", inputs }), { failureCode: 404, message: /none/ });

process.stdout.write("every address works\n");
process.exit(0);
