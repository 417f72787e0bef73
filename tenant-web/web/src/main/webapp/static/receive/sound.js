// Plays a tone for each decision, if the user has switched sound on.
const TONES = { ACCEPT: { hertz: 880, seconds: 0.1 }, REJECT: { hertz: 180, seconds: 0.4 } };
const OTHER_TONE = { hertz: 440, seconds: 0.4 };

export function createSound() {
  const checkbox = document.getElementById('sound');
  document.getElementById('sound-label').hidden = !('AudioContext' in window);
  let audio = null;

  return function playSound(decision) {
    if (!checkbox.checked) return;
    audio = audio || new AudioContext();
    const { hertz, seconds } = TONES[decision] ?? OTHER_TONE;
    const oscillator = audio.createOscillator();
    oscillator.frequency.value = hertz;
    oscillator.connect(audio.destination);
    oscillator.start();
    oscillator.stop(audio.currentTime + seconds);
  };
}
