import { useState } from 'react'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { currentRate } from './rate'

type Live = components['schemas']['CampaignLive']

/** The server retains two minutes. Bars align to the clock so that their height is stable as they scroll. */
const [barMillis, bars] = [5000, 24]

/** The server samples only while watched. Returns the first sample's time if there are fewer than wanted. */
const begunAt = (seconds: Live['seconds'], wanted: number) => (seconds.length < wanted ? seconds[0]?.time : undefined)

export function Rate({ seconds }: { seconds: Live['seconds'] }) {
  const { t } = useText()
  const f = useFormat()
  const rate = currentRate(seconds)
  return <div><dt>{t.aSecond}</dt><dd>{rate === undefined ? '–' : f.tenths(rate)}</dd></div>
}

/** Recent redemptions as large bars. */
export function Bars({ seconds }: { seconds: Live['seconds'] }) {
  const { t } = useText()
  const f = useFormat()
  const begun = begunAt(seconds, (bars * barMillis) / 1000)
  const barOf = (time: string) => Math.floor(Date.parse(time) / barMillis)
  const last = barOf(seconds.at(-1)?.time ?? '')
  const sums = Array.from({ length: bars }, (_, i) => seconds.filter((s) => barOf(s.time) === last - bars + 1 + i).reduce((sum, s) => sum + s.redeemed, 0))
  const most = Math.max(1, ...sums)
  return (
    <figure className="seconds">
      <figcaption>{begun ? t.byFiveSecondsSince(f.seconds(begun)) : t.byFiveSeconds}</figcaption>
      <div aria-hidden="true">{sums.map((n, i) => <i key={i} style={{ height: `${(100 * n) / most}%` }} />)}</div>
    </figure>
  )
}

/** The chart's data and server latency. */
export function SecondsTable({ live }: { live: Live }) {
  const { t } = useText()
  const f = useFormat()
  const [open, setOpen] = useState(false)
  return (
    <details onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>{t.bySecond}</summary>
      {open && live.p99_microseconds !== undefined && <p className="dim">{t.within99(f.tenths(live.p99_microseconds / 1000))}</p>}
      {open && (
        <table>
          <thead><tr><th>{t.when}</th><th className="num">{t.redeemed}</th><th className="num">{t.refused}</th></tr></thead>
          <tbody>{live.seconds.slice(-30).reverse().map((s) => <tr key={s.time}><td>{f.seconds(s.time)}</td><td className="num">{f.count(s.redeemed)}</td><td className="num">{f.count(s.refused)}</td></tr>)}</tbody>
        </table>
      )}
    </details>
  )
}
