import type { Allowance, Progress } from '../../api/overview'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { remainingOf, useChange } from './progress'
import { Meter } from './meter'
import './overview.css'

export function LimitUsage({ of: a, write }: { of: Allowance; write: (n: number) => string }) {
  const { t } = useText()
  return (
    <>
      <b>{write(a.used)}</b> <span className="dim">{t.going.of(write(a.limit))}{a.period && ` ${t.o.periods[a.period]}`}</span>
      <Meter spent={a.used / a.limit} reserved={a.locked / a.limit} label={`${t.reserved} ${write(a.locked)}, ${t.free} ${write(remainingOf(a))}`} />
    </>
  )
}

/** This week's redemptions and the change from last week. */
export function ThisWeek({ of: p }: { of: Progress }) {
  const { t } = useText()
  const f = useFormat()
  const change = useChange()
  if (p.this_week === 0 && p.last_week === 0) return <span className="dim">–</span>
  const isNew = p.last_week === 0 && p.used <= p.this_week
  return <>{f.count(p.this_week)}<span className="sub">{isNew ? t.going.isNew : (p.this_week > 0 && change(p.this_week, p.last_week)) || t.going.was(f.count(p.last_week))}</span></>
}
