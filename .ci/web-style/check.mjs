#!/usr/bin/env node
// Checks the format of facelets, scripts and style sheets with Prettier, and scripts with ESLint, except the files in exempt.txt.
// Usage: .ci/web-style/check.mjs [--fix]
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const HERE = '.ci/web-style';
const EXEMPT = `${HERE}/exempt.txt`;
const LINE_CHARACTERS_MAX = 140;
const SKIPPED_FOLDER = /^work$|(^|\/)(target|node_modules|\.git|\.idea|\.vscode)$/;
// Copies of libraries stay as their authors wrote them (THIRD-PARTY.md).
const THIRD_PARTY = /\/static\/(noble-ed25519|noble-sha2|uqr|zxing-reader)\.js$/;
const SCRIPT_FORMAT = { printWidth: LINE_CHARACTERS_MAX, singleQuote: true, arrowParens: 'avoid' };
// In strict mode lines are broken only inside tags, so the text and white space of a page stay the same.
const FACELET_FORMAT = { printWidth: LINE_CHARACTERS_MAX, parser: 'xml', xmlWhitespaceSensitivity: 'strict' };

const read = file => readFileSync(file, 'utf8');
const entries = text => text.split('\n').filter(line => line && !line.startsWith('#'));

function installTools() {
  const lock = read(`${HERE}/package-lock.json`);
  const installed = `${HERE}/node_modules/.installed-lock`;
  if (existsSync(installed) && read(installed) === lock) return;
  execFileSync('npm', ['ci', '--include=dev'], { cwd: HERE, stdio: 'inherit' });
  writeFileSync(installed, lock);
}

function webFiles(prefix = '') {
  return readdirSync(prefix || '.', { withFileTypes: true }).flatMap(entry => {
    const path = prefix + entry.name;
    if (entry.isDirectory()) return SKIPPED_FOLDER.test(path) ? [] : webFiles(`${path}/`);
    return /\.(xhtml|css|m?js)$/.test(path) && !THIRD_PARTY.test(path) ? [path] : [];
  });
}

/** The list only shrinks: each file on it must exist, and must be in each committed version of the list. */
function exemptionProblems(exempt) {
  const git = (...options) => spawnSync('git', options, { encoding: 'utf8' });
  const log = git('log', '--format=%H', '--', EXEMPT);
  if (log.status !== 0) console.warn(`No git history can be read here, so additions to ${EXEMPT} are not detected.`);
  const versions = entries(log.stdout ?? '').map(commit => entries(git('show', `${commit}:${EXEMPT}`).stdout));
  return exempt.flatMap(file => {
    if (!existsSync(file)) return [`${EXEMPT}: ${file} does not exist; delete its line`];
    return versions.every(version => version.includes(file)) ? [] : [`${EXEMPT}: ${file} was added; delete its line and format the file`];
  });
}

async function lintProblems(scripts, fix) {
  const { ESLint } = await import('eslint');
  const results = await new ESLint({ overrideConfigFile: `${HERE}/eslint.config.mjs`, fix }).lintFiles(scripts);
  await ESLint.outputFixes(results);
  return results.flatMap(({ filePath, messages }) => messages.map(one => `${filePath}:${one.line}: ${one.message} (${one.ruleId})`));
}

async function formatProblems(file, fix) {
  const { format } = await import('prettier');
  const { default: xml } = await import('@prettier/plugin-xml');
  const text = read(file);
  let formatted;
  try {
    formatted = await format(text, {
      filepath: file,
      ...(file.endsWith('.xhtml') ? { ...FACELET_FORMAT, plugins: [xml] } : SCRIPT_FORMAT),
    });
  } catch (error) {
    return [`${file}: cannot be parsed: ${error.message}`];
  }
  if (formatted !== text) {
    if (!fix) return [`${file}: is not formatted; run ${HERE}/check.mjs --fix`];
    writeFileSync(file, formatted);
  }
  const tooLong = `is longer than ${LINE_CHARACTERS_MAX} characters; break it by hand`;
  return formatted.split('\n').flatMap((line, index) => (line.length > LINE_CHARACTERS_MAX ? [`${file}:${index + 1}: ${tooLong}`] : []));
}

const options = process.argv.slice(2);
if (options.some(option => option !== '--fix')) {
  console.error(`usage: ${HERE}/check.mjs [--fix]`);
  process.exit(2);
}
const fixing = options.includes('--fix');
process.chdir(fileURLToPath(new URL('../..', import.meta.url)));
installTools();

const exemptFiles = entries(read(EXEMPT));
const files = webFiles().filter(file => !exemptFiles.includes(file));
const scriptFiles = files.filter(file => file.endsWith('js'));
const problems = [...exemptionProblems(exemptFiles), ...(await lintProblems(scriptFiles, fixing))];
for (const file of files) problems.push(...(await formatProblems(file, fixing)));

for (const problem of problems) console.error(problem);
console.log(`web style: files checked ${files.length}, exempt ${exemptFiles.length}, problems ${problems.length}`);
process.exitCode = problems.length ? 1 : 0;
