import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { Note } from '../../parts'
import { useText } from '../../text'
import { raiseOf, exhaustedLabelKey } from '../live/progress'
import { useRelativeTime } from '../live/relative-time'

/** Warns if a change would exhaust the budget or uses before the end date. */
export function Forecast({ found }: { found: components['schemas']['Preflight'] }) {
  const { t } = useText()
  const f = useFormat()
  const near = useRelativeTime()
  const g = t.going
  const end = Date.parse(found.expiration_date ?? '')
  const all = [found.budget, found.uses]
  return all.map((a, i) => {
    if (!a) return null
    const money = a === found.budget
    const empty = Date.parse(a.empty_at ?? '')
    const head = a.used_up ? g[exhaustedLabelKey(a, money)] : empty < end && (money ? g.budgetEnds : g.usesEnd)(near.about(empty)) + g.early(near.span(end - empty))
    const lasts = a.missing ? (money ? g.lastsWith(f.money(raiseOf(a.missing))) : g.lastsWithUses(f.count(raiseOf(a.missing)))) : ''
    if (!head && a.too_early) return a === all.find((entry) => entry?.too_early) && <Note key={i}>{g.tooEarly}</Note>
    return (head || a.former_discount) && <Note key={i} tone="warn">{head && <b>{head}.</b>} {lasts} {a.former_discount && g.formerPace}</Note>
  })
}
