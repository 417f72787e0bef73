// Finds the code of a part or a unit in what a scanner sends.
import { labelIn } from '../label-text.js';

// eslint-disable-next-line no-control-regex -- scanners send the group separator of GS1
const SSCC = /^(?:https?:\/\/[^/]+\/00\/|\]\w\d\x1d?00|\(00\)|00)(\d{18})(?:\W|$)/;

/** The SSCC of a unit's label, or else the item's code or adopted serial. */
export const codeOf = scanned => scanned.trim().match(SSCC)?.[1] ?? labelIn(scanned);
