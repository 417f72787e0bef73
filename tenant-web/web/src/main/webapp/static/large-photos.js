// A photo with more bytes than the server takes is drawn smaller before its form is sent.
(() => {
  const BYTES_MAX = 8 << 20;
  const SIDE_PIXELS_MAX = 2048;
  const working = new Set();

  async function drawn(file) {
    const photo = await createImageBitmap(file);
    const scale = Math.min(1, SIDE_PIXELS_MAX / Math.max(photo.width, photo.height));
    const canvas = Object.assign(document.createElement('canvas'), {width: photo.width * scale, height: photo.height * scale});
    const ink = Object.assign(canvas.getContext('2d'), {fillStyle: '#fff', imageSmoothingQuality: 'high'});
    ink.fillRect(0, 0, canvas.width, canvas.height);
    ink.drawImage(photo, 0, 0, canvas.width, canvas.height);
    photo.close();
    const jpeg = await new Promise(done => canvas.toBlob(done, 'image/jpeg', 0.92));
    return new File([jpeg], file.name, {type: jpeg.type});
  }

  // for scripts that send a photo themselves
  window.smallerPhoto = (file, bytesMax = BYTES_MAX) => (file.type.startsWith('image/') && file.size > bytesMax ? drawn(file).catch(() => file) : file);

  async function shrink(input, file) {
    const smaller = new DataTransfer();
    smaller.items.add(await drawn(file));
    if (input.files[0] === file) input.files = smaller.files;
  }

  document.addEventListener('change', ({target}) => {
    if (!target.accept?.startsWith('image/') || !(target.files[0]?.size > BYTES_MAX)) return;
    // what the browser cannot draw is sent as it is, and the server says what is wrong with it
    const work = Promise.allSettled([shrink(target, target.files[0])]).then(() => working.delete(work));
    working.add(work);
  });

  document.addEventListener('submit', event => {
    if (!working.size) return;
    event.preventDefault();
    Promise.all(working).then(() => event.target.requestSubmit(event.submitter));
  }, true);
})();
