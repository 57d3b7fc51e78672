// A scanner is a keyboard that types a code and presses Enter. It is told from hands by its speed,
// so that it works wherever the focus is, and never presses a button. In a field for money a slow one is
// told by what it types.

/** How soon a key of a scanner follows, in milliseconds: wireless ones need some 30. */
const quickMax = 60
/** The longest pause inside a code, when the air or the tablet is busy. */
const pauseMax = 200
/** Of so many quick keys one may come late. Fewer were typed by a quick hand. */
const quickPerPause = 4
/** What is shorter was typed by a quick hand. */
const charsMin = 4
/** The longest pause inside a code of a slow scanner. A hand needs longer to get from a sum to the scanner. */
const slowPauseMax = 1000
/** So many quick keys before a stall are the start of a scan. Two may be a hand's. */
const startMin = 3
/** The shortest barcode has so many figures. */
const barcodeMin = 8
/** Some scanners end with two keys. */
const restMax = 300

/** Keys in a row, and what the fields held that they went into. Those are several if the answer to the scan before moves the focus meanwhile. */
type Keys = { text: string; before: Map<HTMLInputElement, string> }
const noKeys = (): Keys => ({ text: '', before: new Map() })

/**
 * Calls onScan with what a scanner types. What hands type outside a field goes into the field for codes.
 * Hands can be as quick as a slow scanner, so its text does not count as scanned, and a card asks for its PIN.
 */
export function listenToScanner(onScan: (text: string, scanned: boolean) => void, codeField: () => HTMLInputElement | null, isNoSum: (text: string) => boolean = () => false): () => void {
  let [fast, slow] = [noKeys(), noKeys()]
  let quick = 0
  let pauses = 0
  let late = 0 // keys of slow that came late
  let last = 0
  let ended = -Infinity
  const onKey = (e: KeyboardEvent) => {
    if ((e.ctrlKey || e.altKey || e.metaKey) && !e.getModifierState('AltGraph')) return
    const since = e.timeStamp - last
    if (since > pauseMax) fast = noKeys()
    if (since > slowPauseMax || e.key === 'Backspace') slow = noKeys()
    late = slow.text === '' ? 0 : late + Number(since > quickMax)
    if (fast.text === '') quick = pauses = 0
    else if (since <= quickMax) quick++
    else pauses++
    if (e.key === 'Enter' || e.key === 'Tab') {
      const isQuick = fast.text.length >= charsMin && quick >= pauses * quickPerPause
      const isSlow = slow.text.length >= charsMin && [...slow.before.keys()].some((f) => f.inputMode === 'decimal') && isNoSum(slow.text)
      // It has stalled once, and what came before was as quick as no hand is.
      const stalled = slow.text.length - fast.text.length >= startMin && late === pauses + 1 && slow.text.length >= charsMin && quick >= pauses * quickPerPause
      const keys = stalled ? slow : isQuick && !(isSlow && isEndOf(slow.text, fast.text)) ? fast : isSlow ? slow : undefined
      const scanned = stalled || keys === fast
      forget()
      if (keys) {
        e.preventDefault()
        e.stopPropagation()
        ended = e.timeStamp
        for (const [field, value] of keys.before) write(field, value)
        onScan(keys.text, scanned)
      } else if (e.timeStamp - ended < restMax) {
        e.preventDefault()
        e.stopPropagation()
      }
      return
    }
    if (e.key.length !== 1) return
    let field = e.target instanceof HTMLInputElement ? e.target : undefined
    if (!field && !(e.key === ' ' && fast.text === '')) { // a space alone presses a button
      field = codeField() ?? undefined
      field?.select()
    }
    for (const keys of [fast, slow]) {
      if (field && !keys.before.has(field)) keys.before.set(field, e.target === field ? field.value : '')
      keys.text += e.key
    }
    last = e.timeStamp
  }
  const forget = () => {
    fast = noKeys()
    slow = noKeys()
  }
  // An Enter behind new text or a tap is not the second end of the last scan.
  const onInput = (e: Event) => {
    if (e.isTrusted) ended = -Infinity
  }
  // What was typed before a tap is no part of the next scan, however soon that comes.
  const onTap = (e: Event) => {
    forget()
    onInput(e)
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

/** Reports quick keys that are only the end of a scan which has stalled, and no scan behind a sum. */
function isEndOf(whole: string, end: string) {
  const start = whole.slice(0, -end.length)
  return /\p{L}/u.test(start) || (/^\d+$/.test(whole) && end.length < barcodeMin)
}

/** Puts text into a field of React's, as if it was typed. */
function write(field: HTMLInputElement, value: string) {
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(field, value)
  field.dispatchEvent(new Event('input', { bubbles: true }))
}
