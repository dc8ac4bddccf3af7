// Calls every tool of swarm mcp with the official client for TypeScript, in both revisions. The argument is the project's folder.
import assert from 'node:assert/strict';
import console from 'node:console';
import { writeFileSync } from 'node:fs';
import process from 'node:process';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';

writeFileSync(`${process.argv[2]}/rows.csv`, 'zip\n01067\n');
for (const mode of ['legacy', 'auto']) {
  const client = new Client({ name: 'test', version: '1' }, { versionNegotiation: { mode } });
  await client.connect(new StdioClientTransport({ command: 'swarm', args: ['mcp'], env: process.env, cwd: process.argv[2] }));
  const uncalled = new Set((await client.listTools()).tools.map(tool => tool.name));
  const call = async (name, expected, values) => {
    uncalled.delete(name);
    const { content, isError } = await client.callTool({ name, arguments: values });
    const text = content.map(part => part.text).join('\n');
    assert.ok(!isError && expected.test(text), text);
    return text.match(expected)[0];
  };
  await call('status', /Ready/);
  const task = await call('submit', /mcp-\w+/, { script: 'echo new | tee note.txt', inputs: ['note.txt'] });
  await Promise.all([call('result', /^new/, { task }), call('logs', /^new/m, { task }), call('diff', /\+new/, { task }), call('cancel', /ended already/, { task })]);
  await call('submit', /^zip,ok,error,warning\n01067,true,,/, { rows: 'rows.csv', prompt: 'SAY {"ok": true}', answer: { type: 'object' } });
  await call('fix', /"outcome":"NothingToFix"/, { check: 'true' });
  await call('extract', /01067,true/, { paths: ['rows.csv'], fields: 'ok:boolean', prompt: 'SAY {"ok": true}' });
  await call('ask_jury', /^Paris/, { question: 'SAY Paris' });
  await call('recall', /cents/, { query: 'amount in invoices' });
  assert.equal(uncalled.size, 0);
  console.log(`${client.getNegotiatedProtocolVersion()} works in TypeScript`);
  await client.close();
}
