// A scanner is a keyboard that types a code and presses Enter. It is told from hands by its speed,
// so that it works wherever the focus is, and never presses a button.

/** How soon a key of a scanner follows, in milliseconds: wireless ones need some 30. */
const quickMax = 60
/** The longest pause inside a code, when the air or the tablet is busy. */
const pauseMax = 200
/** Of so many quick keys one may come late. Fewer were typed by a quick hand. */
const quickPerPause = 4
/** What is shorter was typed by a quick hand. */
const charsMin = 4
/** Some scanners end with two keys. */
const restMax = 300

/** Calls onScan with what a scanner types. What hands type outside a field goes into the field for codes. */
export function listenToScanner(onScan: (text: string) => void, codeField: () => HTMLInputElement | null): () => void {
  let text = ''
  let quick = 0
  let pauses = 0
  let last = 0
  let ended = -Infinity
  // What the fields held that a scan has typed into. They are several if the answer to the scan before moves the focus meanwhile.
  const before = new Map<HTMLInputElement, string>()
  const onKey = (e: KeyboardEvent) => {
    if ((e.ctrlKey || e.altKey || e.metaKey) && !e.getModifierState('AltGraph')) return
    const since = e.timeStamp - last
    if (since > pauseMax) text = ''
    if (text === '') quick = pauses = 0
    else if (since <= quickMax) quick++
    else pauses++
    if (e.key === 'Enter' || e.key === 'Tab') {
      const code = text
      text = ''
      if (code.length >= charsMin && quick >= pauses * quickPerPause) {
        e.preventDefault()
        e.stopPropagation()
        ended = e.timeStamp
        for (const [field, value] of before) write(field, value)
        onScan(code)
      } else if (e.timeStamp - ended < restMax) {
        e.preventDefault()
        e.stopPropagation()
      }
      return
    }
    if (e.key.length !== 1) return
    let field = e.target instanceof HTMLInputElement ? e.target : undefined
    if (!field && !(e.key === ' ' && text === '')) { // a space alone presses a button
      field = codeField() ?? undefined
      field?.select()
    }
    if (text === '') before.clear()
    if (field && !before.has(field)) before.set(field, e.target === field ? field.value : '')
    text += e.key
    last = e.timeStamp
  }
  // What was typed before a tap is no part of the next scan, however soon that comes.
  const onTap = () => {
    text = ''
  }
  // An Enter behind new text is not the second end of the last scan.
  const onInput = (e: Event) => {
    if (e.isTrusted) ended = -Infinity
  }
  document.addEventListener('input', onInput, true)
  document.addEventListener('keydown', onKey, true)
  document.addEventListener('pointerdown', onTap, true)
  return () => {
    document.removeEventListener('input', onInput, true)
    document.removeEventListener('keydown', onKey, true)
    document.removeEventListener('pointerdown', onTap, true)
  }
}

/** Puts text into a field of React's, as if it was typed. */
function write(field: HTMLInputElement, value: string) {
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(field, value)
  field.dispatchEvent(new Event('input', { bubbles: true }))
}
