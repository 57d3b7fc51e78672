import { Link } from '@tanstack/react-router'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { Note } from '../../parts'
import { useText } from '../../text'
import { useReportAmount } from './answers'

/** Matches server notes that duplicate this list. */
export const isDifference = (note: string) => / in this row, but it remains |^rows that differ from /.test(note)

/** Rows that conflict with existing codes. Links open in a new tab to preserve the selected file. */
export function Conflicts({ rows, over }: { rows: components['schemas']['ImportDiffering']; /** The import has finished. */ over?: boolean }) {
  const { t, locale } = useText()
  const f = useFormat()
  const written = useReportAmount()
  const w = t.j.later
  const worded = (value: string): string => {
    const [, alike] = /^(.+), on other terms$/.exec(value) ?? []
    if (alike) return `${worded(alike)}, ${w.onOtherTerms}`
    const [, points] = /^(\d+) points( on a card)?$/.exec(value) ?? []
    if (points) return w.points(Number(points))
    const [, main, products] = /^(.+), on (\d+) of the products$/.exec(value) ?? []
    if (main) return `${worded(main)}, ${w.onProducts(Number(products))}`
    const [, discount, most] = /^(.+), at most (.+)$/.exec(value) ?? []
    if (discount) return `${worded(discount)}, ${t.atMost(written(most))}`
    const [, day, time] = /^(\d{4}-\d\d-\d\d)(?: (.+))?$/.exec(value) ?? []
    if (day) return [new Date(day).toLocaleDateString(locale, { timeZone: 'UTC', dateStyle: 'long' }), time].filter(Boolean).join(', ')
    const [, percent, money, rest = ''] = /^(?:([\d.]+)%|([\d.]+ [A-Z]{3}))? ?(.*)$/.exec(value) ?? []
    const amount = percent ? f.percent(Number(percent)) : written(money)
    return value === '∞' ? w.none : (w.gives[rest]?.(amount) ?? w.things[value] ?? (amount || value))
  }
  const sentence = (d: components['schemas']['ImportDifference']) => {
    if (d.what === 'active') return d.stays === 'true' ? w.on : w.off
    const [stays, row] = [d.stays, d.row].map((value) => (d.what === 'campaign' && value !== '∞' ? value : worded(value))) as [string, string]
    if (!d.voucher_id) return w.other[d.what] ?? w.rows(`${w.named[d.what] ?? ''} ${stays}`.trim(), row)
    if (d.what === 'used' && Number(d.row) < Number(d.stays)) return w.usedMore(stays, row)
    return w.other[d.what] ?? (d.stays === '∞' ? w.lacks[d.what]?.(row) : undefined) ?? w.what[d.what]?.(stays, row)
  }
  return (
    <Note tone="warn">
      {rows.first.every((d) => !d.voucher_id) ? <><b>{w.differTwice(rows.rows_count)}</b> {!over && w.helpTwice}</> : <><b>{w.differ(rows.rows_count)}</b> {w.help}</>} {new Set(rows.first.map((d) => d.code)).size < rows.rows_count && rows.first.every((d) => d.voucher_id) && w.firstOnly}
      <ul className="differing">
        {rows.first.map((d, i) => (
          <li key={i}>
            {!d.voucher_id ? <span className="mono">{d.code}</span> : <Link to="/codes/$id" params={{ id: d.voucher_id }} target="_blank" className="mono">{d.code}</Link>} {sentence(d)} {!d.voucher_id && w.twice}
          </li>
        ))}
      </ul>
    </Note>
  )
}
