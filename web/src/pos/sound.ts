// Each result has a sound, so the cashier need not watch the screen.
const sounds = {
  valid: [[660, 0, 0.09], [880, 0.1, 0.12]],
  done: [[660, 0, 0.09], [880, 0.1, 0.09], [1320, 0.2, 0.2]],
  refused: [[196, 0, 0.18], [147, 0.2, 0.3]],
  wait: [[330, 0, 0.12], [330, 0.25, 0.12]],
} as const

export type Sound = keyof typeof sounds
let audio: AudioContext | undefined

export function play(sound: Sound) {
  audio ??= new AudioContext()
  void audio.resume() // browsers allow audio only after a user gesture
  const out = audio
  for (const [pitch, after, lasts] of sounds[sound]) {
    const tone = out.createOscillator()
    const volume = out.createGain()
    const from = out.currentTime + after
    tone.type = sound === 'refused' ? 'square' : 'sine'
    tone.frequency.value = pitch
    volume.gain.setValueAtTime(0.25, from)
    volume.gain.exponentialRampToValueAtTime(0.001, from + lasts)
    tone.connect(volume).connect(out.destination)
    tone.start(from)
    tone.stop(from + lasts)
  }
}
