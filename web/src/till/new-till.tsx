import { useEffect, useRef, useState } from 'react'
import { listenToScanner } from './scanner'
import { play } from './sound'
import { useText } from './text'

// What the pictures in public/scanner-*.svg say: the characters that keyboards of other countries
// have in other places, among those that codes consist of.
const said = 'QAZWYM-_1890'
const stored = 'scrip-till-scanner'

/** Whether somebody has tried the scanner of this till, or said that there is none. */
export const scannerKnown = () => localStorage.getItem(stored) !== null

/** A scanner that is set to another keyboard sends other characters, and every code would be refused. */
export function NewTill({ onDone }: { onDone: (scanned?: string) => void }) {
  const { t } = useText()
  const [got, setGot] = useState<string>()
  const good = got?.toUpperCase() === said
  const done = (how: string, scanned?: string) => {
    localStorage.setItem(stored, how)
    onDone(scanned)
  }
  const wasRight = useRef(false)
  useEffect(
    () =>
      listenToScanner((text) => {
        const right = text.toUpperCase() === said
        if (wasRight.current && !right) return done('right', text) // the first sale has begun
        wasRight.current = right
        setGot(text)
        play(right ? 'done' : 'refused')
      }, () => null),
    [],
  )
  return (
    <>
      <div className={got === undefined ? 'result plain' : good ? 'result done' : 'result bad'} role="status">
        <h1>{good ? t.newTillGood : t.newTill}</h1>
        <p>{got === undefined ? t.newTillWhy : good ? '' : t.newTillOther(got)}</p>
        {!good && <div className="paper"><img src="./scanner-barcode.svg" alt={said} width="300" /><img src="./scanner-qr.svg" alt={said} width="140" /></div>}
      </div>
      <div className="thumb">
        {good ? <button type="button" className="big" onClick={() => done('right')}>{t.start}</button> : <button type="button" className="big plain" onClick={() => done('none')}>{t.newTillSkip}</button>}
      </div>
    </>
  )
}
