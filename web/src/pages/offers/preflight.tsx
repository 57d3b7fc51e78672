import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { preflight } from '../../api/campaigns'
import type { components } from '../../api/schema'
import { CartEditor } from '../../cart/editor'
import { orderOf, type Line } from '../../cart/lines'
import { cartWords } from '../../cart/words'
import { useFormat } from '../../format'
import { Failed, Note, Section } from '../../parts'
import { useText } from '../../text'
import { endOf, wallAt } from '../../zone'
import type { Update } from './form'
import { cityOf } from './sentence'

type Found = components['schemas']['Preflight']

type Asked = { codes?: number; changes?: Update }

export function usePreflight(campaignId: string | undefined, asked: Asked) {
  const { data, error, refetch } = useQuery({ ...preflight(campaignId ?? '', asked), enabled: campaignId !== undefined })
  return { data, error, refetch, asked }
}

/** What would come of a campaign. shared: its one code is no secret. */
export function Preflight({ found, shared }: { found: ReturnType<typeof usePreflight>; shared: boolean }) {
  if (found.error) return <Failed error={found.error} again={() => void found.refetch()} />
  if (!found.data) return <div className="verdicts waiting" aria-busy="true" />
  return (
    <>
      <Verdicts found={found.data} shared={shared} />
      <Zones start={found.data.start_date} end={found.data.expiration_date} />
      <Carts found={found.data} asked={found.asked} />
    </>
  )
}

function Verdicts({ found, shared }: { found: Found; shared: boolean }) {
  const { t, locale } = useText()
  const f = useFormat()
  const { cost, codes } = found
  const money = (n: number) => f.money(n, cost.currency)
  const many = new Intl.NumberFormat(locale, { notation: 'compact', compactDisplay: 'long', maximumSignificantDigits: 3 })
  const why = cost.most_amount === undefined ? t.o.noBoundWhy : cost.bound === 'budget' ? t.o.boundBudget : t.o.boundUses(f.count(cost.uses_count), money(cost.each_amount ?? 0))
  return (
    <div className="verdicts">
      <div>
        <h2>{t.o.mostCost}</h2>
        <b>{cost.most_amount === undefined ? t.o.noBound : money(cost.most_amount)}</b>
        <p>{why} {cost.spent_amount > 0 && t.o.givenAlready(money(cost.spent_amount))}</p>
      </div>
      {(shared || codes.guesses_per_hit !== undefined) && (
        <div>
          <h2>{t.o.guessing}</h2>
          <b>{shared ? t.o.guessShared : t.o.oneIn(many.format(codes.guesses_per_hit ?? 1))}</b>
          <p>{shared ? t.o.guessSharedWhy : codes.warning ? t.o.guessShort : t.o.guessFine}</p>
        </div>
      )}
    </div>
  )
}

/** The same two instants by the clocks of the shop, of who looks, and of the API. */
export function Zones({ start, end }: { start: string | undefined; end: string | undefined }) {
  const { t, locale } = useText()
  const f = useFormat()
  const own = Intl.DateTimeFormat().resolvedOptions().timeZone
  const day = new Intl.DateTimeFormat(locale, { timeZone: 'UTC', weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' })
  const shown = (w: { date: string; time: string }) => `${day.format(new Date(`${w.date}T12:00:00Z`))}, ${w.time}`
  const zones = [[f.zone, t.o.zoneProject], ...(own && own !== f.zone ? [[own, t.o.zoneYou]] : []), ...(f.zone === 'UTC' ? [] : [['UTC', t.o.zoneUTC]])] as [string, string][]
  return (
    <Section title={t.o.startEnd}>
      <table className="stack zones">
        <thead><tr><th>{t.o.zone}</th><th>{t.starts}</th><th>{t.ends}</th></tr></thead>
        <tbody>
          {zones.map(([zone, who]) => (
            <tr key={zone}>
              <td className="wide">{cityOf(zone)} <span className="dim small">{who}</span></td>
              <td className="tab wide" data-l={t.starts}>{start ? shown(wallAt(Date.parse(start), zone)) : t.o.atStart}</td>
              <td className="tab wide" data-l={t.ends}>{end ? shown(endOf(end, zone)) : t.noEnd}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  )
}

function Carts({ found, asked }: { found: Found; asked: Asked }) {
  const { t } = useText()
  const f = useFormat()
  const [lines, setLines] = useState<Line[]>([])
  const own = useQuery({ ...preflight(found.campaign_id, { ...asked, orders: [orderOf(lines)] }), enabled: lines.length > 0 })
  if (found.carts.length === 0) return null
  const together = [...new Set(found.carts.flatMap((c) => c.meets.filter((m) => m.together_amount !== undefined).map((m) => m.name)))]
  return (
    <Section title={t.o.meets} aside={t.tried.samples}>
      {together.length > 0 && <Note tone="warn"><b>{t.o.addsUp(together.slice(0, 3).map((name) => `“${name}”`).join(', '))}</b> {t.o.addsUpWhy}</Note>}
      <Tried carts={found.carts} />
      <details className="own-cart">
        <summary>{t.tried.ownCart}</summary>
        <CartEditor lines={lines} onChange={setLines} currency={f.currency} />
        <div aria-live="polite">{own.error ? <Failed error={own.error} again={() => void own.refetch()} /> : own.data && <Tried carts={own.data.carts} />}</div>
      </details>
    </Section>
  )
}

/** So many lines of a cart are named. */
const linesShown = 3

function Tried({ carts }: { carts: Found['carts'] }) {
  const { t } = useText()
  const f = useFormat()
  const w = cartWords(t.cart, f)
  return (
    <table className="stack">
      <thead><tr><th>{t.o.cart}</th><th className="num">{t.o.thisOne}</th><th>{t.o.alsoApplies}</th><th className="num">{t.o.pays}</th></tr></thead>
      <tbody>
        {carts.map(({ lines = [], ...c }, i) => {
          const best = c.meets[0]
          const off = best?.together_amount ?? c.discount_amount
          const named = [...lines.slice(0, linesShown).map((l) => (l.quantity > 1 ? `${l.quantity} × ${l.name}` : l.name)), ...(lines.length > linesShown ? [t.cart.others(lines.length - linesShown)] : [])]
          return (
            <tr key={i}>
              <td className="a1">{t.o.cartOf(f.money(c.amount))}<span className="sub">{named.join(', ')}</span></td>
              <td className={c.key ? 'a3 dim why' : 'num a3'} data-l={t.o.thisOne}>{c.lacks?.not_yet ? t.tried.notYet(w.lacks(c.lacks.needs)) : c.key ? (t.refusals[c.key] ?? t.refusedAnswer) : f.money(-c.discount_amount)}</td>
              <td className="a5">
                {best ? <>{best.name}<span className="sub">{best.together_amount === undefined ? t.o.onlyOne : t.o.both(f.money(best.together_amount))}</span></> : <span className="dim">{t.o.nothingElse}</span>}
              </td>
              <td className="num strong a2" data-l={t.o.pays}>{f.money(c.amount - off)}</td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
