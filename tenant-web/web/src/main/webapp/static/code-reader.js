// Reads the code in a picture, in a worker: the page goes on meanwhile. Gets an ImageData, answers { text }, what a hardware scanner would send
// or "", or { trouble } when the reader itself could not be started. One reader for every browser.
'use strict';
importScripts('/static/zxing-reader.js');
ZXingWASM.prepareZXingModule({ overrides: { locateFile: () => '/static/zxing-reader.wasm' } });
const SQUARES = { formats: ['QRCode', 'DataMatrix'], maxNumberOfSymbols: 1, textMode: 'Plain' };
const BARS = { formats: ['Code128'], maxNumberOfSymbols: 4, textMode: 'HRI', tryInvert: false };
// Cartons carry bar codes of lots and carriers too; only those of a unit or an item count.
const UNIT_OR_ITEM = /\((?:00|21)\)|^(?=.*[A-Z])[0-9A-HJKMNP-TV-Z]{20}$/;
const sent = (found, text) => found.contentType === 'GS1' ? found.symbologyIdentifier + text : text;
const read = async picture => {
  const [square] = await ZXingWASM.readBarcodes(picture, SQUARES);
  if (square) return sent(square, square.text);
  const bars = (await ZXingWASM.readBarcodes(picture, BARS)).find(found => UNIT_OR_ITEM.test(found.text));
  return bars ? sent(bars, new TextDecoder().decode(bars.bytes)) : '';
};
onmessage = ({ data }) => read(data).then(text => postMessage({ text }), trouble => postMessage({ trouble: String(trouble) }));
