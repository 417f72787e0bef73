// Runs the checker once for each line of arguments, without a new process each time, and answers with its exit code and output.
/* global process */
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';

const [node, , checker] = process.argv;
let runs = 0;
for await (const line of createInterface({ input: process.stdin })) {
  const said = [];
  console.log = words => said.push(words);
  process.argv = [node, checker, ...line.split('\t')];
  process.exitCode = 0;
  await import(`${pathToFileURL(checker)}?${runs++}`);
  process.stdout.write(`${process.exitCode} ${said.join(' ').replace(/\s/g, ' ')}\n`);
}
