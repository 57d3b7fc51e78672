import { useEffect, useState } from 'react'
import type { Line } from '../cart/lines'
import { Returns } from './returns'
import { undoFor, type Last } from './sale'
import { tail, useSpent, type Format } from './spent'
import { useText } from './text'

/** For a minute the last sale can be taken back: all of it, or single articles. */
export function Undo({ last, lines = [], format, undo, plain }: { last: Last | undefined; lines?: Line[]; format: Format; undo: (last: Last) => void; plain?: boolean }) {
  const { t } = useText()
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const every = setInterval(() => setNow(Date.now()), 1000)
    return () => clearInterval(every)
  }, [])
  const spent = useSpent(format)
  if (!last) return null
  const seconds = Math.ceil((last.at + undoFor - now) / 1000)
  const button = seconds > 0 && <button type="button" className="big plain" onClick={() => undo(last)}>{t.undo(Math.min(seconds, undoFor / 1000))}</button>
  if (plain) return <>{button}{lines.length > 0 && <Returns redemption={last.redemption} lines={lines} over={seconds <= 0} format={format} />}</>
  return button && <div className="last"><span>{format.clock(last.at)} <b>{spent(last)}</b> {tail(last.code)}</span>{button}</div>
}
