import { useEffect, useRef, useState, type FormEvent } from 'react'
import { listenToScanner } from './scanner'
import { play } from './sound'
import { useText } from './text'

// The content of public/scanner-*.svg: code characters whose position varies between keyboard layouts.
const expected = 'QAZWYM-_1890'
const stored = 'scrip-till-scanner'

/** Reports whether the scanner test was completed or skipped. */
export const scannerKnown = () => localStorage.getItem(stored) !== null

export type Entered = { text: string; scanned: boolean }

/** Tests the scanner. With the wrong keyboard layout, every code would be declined. */
export function NewTill({ onDone }: { onDone: (first?: Entered) => void }) {
  const { t } = useText()
  const [got, setGot] = useState<string>()
  const good = got?.toUpperCase() === expected
  const done = (how: string, first?: Entered) => {
    localStorage.setItem(stored, how)
    onDone(first)
  }
  const [title, field] = [useRef<HTMLHeadingElement>(null), useRef<HTMLInputElement>(null)]
  useEffect(() => title.current?.focus(), [title])
  const wasRight = useRef(false)
  const typed = (e: FormEvent) => {
    e.preventDefault()
    const text = field.current?.value.trim() ?? ''
    if (text.toUpperCase() !== expected) return done(good ? 'right' : 'none', text ? { text, scanned: false } : undefined)
    if (field.current) field.current.value = '' // a slow scanner has typed it
    wasRight.current = true
    setGot(text)
  }
  useEffect(
    () =>
      listenToScanner((text) => {
        const right = text.toUpperCase() === expected
        if (wasRight.current && !right) return done('right', { text, scanned: true }) // the first sale has begun
        wasRight.current = right
        setGot(text)
        play(right ? 'done' : 'refused')
      }, () => field.current),
    [],
  )
  return (
    <>
      <div className={got === undefined ? 'result plain' : good ? 'result done' : 'result bad'} role="status">
        <h1 ref={title} tabIndex={-1}>{good ? t.newTillGood : t.newTill}</h1>
        <p>{got === undefined ? t.newTillWhy : good ? '' : t.newTillOther(got)}</p>
        {!good && <div className="paper"><img src="./scanner-barcode.svg" alt={expected} width="300" /><img src="./scanner-qr.svg" alt={expected} width="140" /></div>}
      </div>
      <form className="code" onSubmit={typed}>
        <input ref={field} aria-label={t.newTillTyped} placeholder={t.newTillTyped} autoCapitalize="characters" autoComplete="off" autoCorrect="off" spellCheck={false} enterKeyHint="go" maxLength={200} />
      </form>
      <div className="thumb">
        {good ? <button type="button" className="big" onClick={() => done('right')}>{t.start}</button> : <button type="button" className="big plain" onClick={() => done('none')}>{t.newTillSkip}</button>}
      </div>
    </>
  )
}
