// A hurried finger taps twice, and by then another button is where the first one was. So buttons take no
// tap for a moment. Keys are not held back: no button that changes a sale takes the focus at once.
import { useEffect, useState, type MouseEvent, type ReactNode } from 'react'

/** Double taps came up to 600 ms apart. */
const afterTap = 700
/** Who taps again because the answer is late needs as long to see that it has come. */
const afterResult = 1000

/** Its buttons rest after each tap on one of them. */
export function TapGuard({ className, children }: { className: string; children: ReactNode }) {
  const [resting, setResting] = useState(false)
  useEffect(() => {
    if (!resting) return
    const soon = setTimeout(() => setResting(false), afterTap)
    return () => clearTimeout(soon)
  }, [resting])
  const tapped = (e: MouseEvent) => e.detail > 0 && e.target instanceof Element && e.target.closest('button') && setResting(true)
  return <div className={resting ? `${className} resting` : className} onClickCapture={tapped}>{children}</div>
}

/** What has become of a press. Its buttons rest when it appears. */
export function Outcome({ children }: { children: ReactNode }) {
  const [resting, setResting] = useState(true)
  useEffect(() => {
    const soon = setTimeout(() => setResting(false), afterResult)
    return () => clearTimeout(soon)
  }, [])
  return <div className={resting ? 'outcome resting' : 'outcome'}>{children}</div>
}
