// A scanner is a keyboard that types a code and Enter. Scans work regardless of focus, leave
// nothing in fields and never press buttons. keys.ts identifies their keys.
import type { Drafts } from './drafts'
import { resolveReading, pauseMax, readKeys, type ScanWarning, type Key, type Reading, type Readings } from './keys'

/** Some scanners end with two keys. */
const restMax = 300
/** The longest input of any field. */
const keysMax = 200

/** A field, or the name of its draft, which outlives it. */
type Field = HTMLInputElement | string

/** A key with its target field and that field's prior value. A previous scan's result may move focus midway. */
type Typed = Key & { field: Field | undefined; before: string }

/** Resolves the scan using knows, and leaves typed input in the fields. tell receives any warning. */
export type Settle = (knows: (text: string) => Promise<boolean>, tell: (warning: ScanWarning) => void) => Promise<Reading & { warning: ScanWarning }>

/** Calls onScan with likely scans. Typing outside a field goes to the code field. */
export function listenToScanner(onScan: (text: string, scanned: boolean, settle: Settle) => void, codeField: () => HTMLInputElement | null, { isNoSum, drafts }: { isNoSum?: (text: string) => boolean; drafts?: Pick<Drafts, 'get' | 'set'> } = {}): () => void {
  let keys: Typed[] = []
  let ended = -Infinity
  const textOf = (field: Field) => (typeof field === 'string' ? (drafts?.get(field) ?? '') : field.value)
  const put = (field: Field, text: string) => (typeof field === 'string' ? drafts?.set(field, text) : write(field, text))
  const take = (line: Typed[], readings: Readings) => {
    const { likely } = readings
    const fields = [...new Set(line.flatMap((k) => k.field ?? []))].map((field) => {
      const full = textOf(field)
      return { field, without: ({ from }: Reading) => line.slice(from).find((k) => k.field === field)?.before ?? full }
    })
    for (const { field, without } of fields) put(field, without(likely))
    onScan(likely.text, likely.scanned, async (knows, listener) => {
      const known = await resolveReading(readings, knows).catch((e: unknown) => {
        listener({ fields: readings.warning.fields })
        throw e
      })
      const fixed = fields.map(({ field, without }) => fix(field, without(likely), without(known)))
      listener(fixed.every(Boolean) ? known.warning : { ...known.warning, fields: true })
      return known
    })
  }
  /** Replaces a field's prefix and reports success. More input may have arrived since. */
  const fix = (field: Field, was: string, is: string) => {
    if (was === is) return true
    if (!textOf(field).startsWith(was)) return false
    put(field, is + textOf(field).slice(was.length))
    for (const k of keys) if (k.field === field && k.before.startsWith(was)) k.before = is + k.before.slice(was.length)
    return true
  }
  const onEnd = (e: KeyboardEvent) => {
    const line = keys
    keys = []
    const last = line.at(-1)
    // In the code field, Enter submits typed input but Tab does not.
    const readings = readKeys(line, e.timeStamp, (text, brisk) => (last?.forMoney ? isNoSum?.(text) === true : brisk && e.key === 'Tab' && last?.field === codeField() && !text.includes(' ')))
    if (!readings && e.timeStamp - ended >= restMax) return
    e.preventDefault()
    e.stopPropagation()
    if (!readings) return
    ended = e.timeStamp
    take(line, readings)
  }
  const onKey = (e: KeyboardEvent) => {
    if ((e.ctrlKey || e.altKey || e.metaKey) && !e.getModifierState('AltGraph')) return
    const since = e.timeStamp - (keys.at(-1)?.at ?? -Infinity)
    if (e.key === 'Backspace') {
      keys = []
      if (!(e.target instanceof HTMLInputElement) && codeField()?.value) codeField()?.focus() // the cashier is correcting declined input
    }
    if (e.key === 'Enter' || e.key === 'Tab') return onEnd(e)
    if (e.key.length !== 1) return
    let field = e.target instanceof HTMLInputElement ? e.target : undefined
    if (!field && !(e.key === ' ' && since > pauseMax)) { // a space alone presses a button
      field = codeField() ?? undefined
      field?.select()
    }
    keys = [...keys.slice(1 - keysMax), { key: e.key, at: e.timeStamp, field: field?.dataset['draft'] ?? field, before: field?.value ?? '', forMoney: field?.inputMode === 'decimal' }]
  }
  // An Enter after new input or a tap is not the last scan's second terminator.
  const onInput = (e: Event) => {
    if (e.isTrusted) ended = -Infinity
  }
  // Input before a tap never belongs to the next scan.
  const onTap = (e: Event) => {
    keys = []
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

/** Sets a React-controlled input as if the user had typed. */
function write(field: HTMLInputElement, value: string) {
  if (field.value === value) return
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(field, value)
  field.dispatchEvent(new Event('input', { bubbles: true }))
}
