/* The hidden code as a person types or scans it. */
import { hiddenCode } from '../keys.js';
import { Refusal } from '../ui.js';

export function hiddenOrRefuse(typed) {
  const inner = hiddenCode(typed.match(/\/h\/\w{20}(\w{13})/)?.[1] ?? typed);
  if (!inner) throw new Refusal('MISTYPED');
  return inner;
}
