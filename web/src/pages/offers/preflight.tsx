import { Button } from '@mantine/core'
import { useMediaQuery } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useState, type ReactNode } from 'react'
import { preflight } from '../../api/campaigns'
import type { components } from '../../api/schema'
import { shortName } from '../../campaign-name'
import { CartEditor } from '../../cart/editor'
import { orderOf, type Line } from '../../cart/lines'
import { cartLabels } from '../../cart/labels'
import { useFormat } from '../../format'
import { Failed, Note, Section } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import { asideButton } from '../../theme'
import { endOf, wallAt } from '../../zone'
import { Choice } from './fields'
import type { Update } from '../../offer-form/form'
import { billOf, type SampleBill } from './sample-bill'
import { cityOf } from './summary'

type PreflightResult = components['schemas']['Preflight']

type PreflightRequest = { codes?: number; changes?: Update }

export function usePreflight(campaignId: string | undefined, asked: PreflightRequest) {
  const { data, error, refetch } = useQuery({ ...preflight(campaignId ?? '', { ...asked, first: true }), enabled: campaignId !== undefined })
  return { data, error, refetch, asked }
}

/**
 * Shows preflight results. shared means a public code, onAlone makes the campaign exclusive, and
 * gone means its limits are exhausted.
 */
export function Preflight({ found, shared, begun = false, gone = false, onAlone, children }: { found: ReturnType<typeof usePreflight>; shared: boolean; begun?: boolean; gone?: boolean; onAlone: () => void; /** Rendered below the results. */ children?: ReactNode }) {
  const { t } = useText()
  const translate = useServerMessage()
  const [alone, setAlone] = useState<PreflightResult>() // the result at the time of onAlone, whose warning is stale
  if (found.error) return <><Failed error={found.error} again={() => void found.refetch()} />{children}</>
  return (
    <>
      {found.data?.notices?.map((notice) => <Note key={notice} tone="warn">{translate(notice)}</Note>)}
      {found.data ? <Verdicts found={found.data} shared={shared} gone={gone} /> : <div className="verdicts waiting" aria-busy="true" />}
      {found.data && <Zones begun={begun} start={found.data.start_date} end={found.data.expiration_date} />}
      <p className={alone ? 'pad' : 'hidden'} aria-live="polite">{alone && t.plan.aloneNow}</p>
      {found.data && <Carts found={found.data} asked={found.asked} onAlone={found.data === alone ? undefined : () => { setAlone(found.data); onAlone() }} />}
      {found.data && children}
    </>
  )
}

function Verdicts({ found, shared, gone }: { found: PreflightResult; shared: boolean; gone: boolean }) {
  const { t, locale } = useText()
  const f = useFormat()
  const { cost, codes } = found
  const money = (n: number) => f.money(n, cost.currency)
  const many = new Intl.NumberFormat(locale, { notation: 'compact', compactDisplay: 'long', maximumSignificantDigits: 3, useGrouping: 'always' })
  const { uses_count: uses, each_amount: each } = cost
  const without = uses && each && Number.isSafeInteger(uses * each) ? t.o.withoutBudget(uses, money(each), money(uses * each)) : ''
  const reason = {
    none: each ? t.o.noBoundUses(money(each)) : t.o.noBoundEach,
    budget: `${t.o.boundBudget} ${without}`,
    uses: t.o.boundUses(uses ?? 0, money(each ?? 0)),
    units: t.o.boundUnits(cost.units_count ?? 0, money(cost.unit_amount ?? 0)),
  }[cost.bound ?? 'none']
  return (
    <div className="verdicts">
      <div>
        <h2>{t.o.mostCost}</h2>
        <b>{gone ? money(cost.spent_amount) : cost.most_amount === undefined ? t.o.noBound : money(cost.most_amount)}</b>
        {gone ? <p>{t.plan.nothingMore}</p> : <p>{reason} {cost.spent_amount > 0 && t.o.givenAlready(money(cost.spent_amount))}</p>}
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

/** Shows the start and end in the project's zone, the user's zone and UTC. */
export function Zones({ start, end, begun }: { begun: boolean; start: string | undefined; end: string | undefined }) {
  const { t, locale } = useText()
  const f = useFormat()
  const own = Intl.DateTimeFormat().resolvedOptions().timeZone
  const day = new Intl.DateTimeFormat(locale, { timeZone: 'UTC', weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' })
  const shown = (w: { date: string; time: string }) => `${day.format(new Date(`${w.date}T12:00:00Z`))}, ${f.timeOfDay(w.time)}`
  const zones = [[f.zone, t.o.zoneProject], ...(own && own !== f.zone ? [[own, t.o.zoneYou]] : []), ...(f.zone === 'UTC' ? [] : [['UTC', t.o.zoneUTC]])] as [string, string][]
  return (
    <Section title={t.o.startEnd}>
      <table className="stack zones">
        <thead><tr><th>{t.o.zone}</th><th>{t.starts}</th><th>{t.ends}</th></tr></thead>
        <tbody>
          {zones.map(([zone, who]) => (
            <tr key={zone} className={zone === f.zone ? 'strong' : undefined}>
              <td className="wide">{cityOf(zone)} <span className="dim small">{who}</span></td>
              <td className="tab wide" data-l={t.starts}>{start ? shown(wallAt(Date.parse(start), zone)) : begun ? t.o.hasBegun : t.o.atStart}</td>
              <td className="tab wide" data-l={t.ends}>{end ? shown(endOf(end, zone)) : t.noEnd}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  )
}

/** Each cart takes five lines on a phone. */
const cartsOnAPhone = 2

function Carts({ found, asked, onAlone }: { found: PreflightResult; asked: PreflightRequest; onAlone: (() => void) | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const [lines, setLines] = useState<Line[]>([])
  const [who, setWho] = useState<'new' | 'known'>('new')
  const own = useQuery({ ...preflight(found.campaign_id, { ...asked, orders: [orderOf(lines)], first: who === 'new' }), enabled: lines.length > 0 })
  const [all, setAll] = useState(false)
  const folded = useMediaQuery('(max-width: 640px)') && !all ? Math.max(0, found.carts.length - cartsOnAPhone) : 0
  if (found.carts.length === 0) return null
  return (
    <Section title={t.o.meets} aside={t.tried.samples}>
      {onAlone && <StackingWarning carts={found.carts} onAlone={onAlone} />}
      <CartResult campaignId={found.campaign_id} carts={found.carts.slice(0, found.carts.length - folded)} />
      {folded > 0 && <Button {...asideButton} onClick={() => setAll(true)}>{t.o.moreCarts(folded)}</Button>}
      <p className="sub pad">{t.o.anyCustomer}</p>
      <details className="own-cart">
        <summary>{t.tried.ownCart}</summary>
        <Choice label={t.o.whoBuys} value={who} onChange={setWho} options={[{ value: 'new', label: t.o.newCustomer }, { value: 'known', label: t.o.knownCustomer }]} />
        <CartEditor lines={lines} onChange={setLines} currency={f.currency} />
        <div aria-live="polite">{own.error ? <Failed error={own.error} again={() => void own.refetch()} /> : own.data && <CartResult campaignId={found.campaign_id} carts={own.data.carts} known={who === 'known'} />}</div>
      </details>
    </Section>
  )
}

/** Further campaigns are only counted. */
const namedMax = 2

/** Lists combinable offers and the most heavily discounted cart. */
export function StackingWarning({ carts, onAlone }: { carts: PreflightResult['carts']; onAlone?: () => void }) {
  const { t, locale } = useText()
  const f = useFormat()
  const pairs = carts.flatMap((c) => c.meets.flatMap((m, place) => (m.together_amount === undefined ? [] : [{ name: shortName(m.name), place, worth: c.amount, pays: m.total_amount ?? c.amount - m.together_amount }])))
  const [worst] = pairs.toSorted((a, b) => a.pays / a.worth - b.pays / b.worth)
  if (!worst) return null
  const names = [...new Set(pairs.toSorted((a, b) => a.place - b.place).map((p) => t.going.quoted(p.name)))] // those in the table first
  const named = new Intl.ListFormat(locale).format([...names.slice(0, namedMax), ...(names.length > namedMax ? [t.cart.others(names.length - namedMax)] : [])])
  return <Note tone="warn" action={onAlone && <Button variant="default" onClick={onAlone}>{t.o.onlyThis}</Button>}><b>{t.o.addsUp(named)}</b> {t.o.addsUpCart(worst.name, f.money(worst.worth), f.money(worst.pays))}</Note>
}

const linesShown = 3

type Cart = PreflightResult['carts'][number]

/** The campaign's discount on a cart, or the reason for none in the words of the cart tester. */
function OwnDiscount({ cart, bill, known }: { cart: Cart; bill: SampleBill; known: boolean | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const { key, lacks, reason, lost_to: winners } = cart

  const isDisplaced = !key && bill.own === 0 && cart.discount_amount > 0
  if (isDisplaced) return <span><s>−{f.money(cart.discount_amount)}</s><span className="sub">{t.o.appliesInstead}</span></span>
  if (!key) return `−${f.money(bill.own)}`
  if (lacks?.not_yet) return t.tried.notYet(cartLabels(t.cart, f).lacks(lacks.needs))
  if (known && key === 'customer_rules_violated') return t.o.notFirst
  if (!reason || reason === 'ineligible') return t.refusals[key] ?? t.refusedAnswer

  return (
    <span>
      {t.tried.automatic.reasons[reason]}
      {winners && <span className="sub">{t.tried.automatic.instead(winners.map(shortName).join(', '))}</span>}
    </span>
  )
}

/** The other discounts of a bill, and the best offer that it lacks. */
function OtherOffers({ bill: { others, unused } }: { bill: SampleBill }) {
  const { t } = useText()
  const f = useFormat()

  if (others.length === 0 && !unused) return <span className="dim">{t.o.nothingElse}</span>

  return (
    <ul className="other-offers">
      {others.map(({ campaign_id: id, name, amount }) => <li key={id}>{shortName(name)} <span className="nowrap">−{f.money(amount)}</span></li>)}
      {unused && <li>{shortName(unused)} <span className="sub">{t.o.onlyOne}</span></li>}
    </ul>
  )
}

/** known: the customer has ordered before. */
function CartResult({ campaignId, carts, known }: { campaignId: string; carts: PreflightResult['carts']; known?: boolean }) {
  const { t } = useText()
  const f = useFormat()
  return (
    <table className="stack tried">
      <thead><tr><th>{t.o.cart}</th><th className="num">{t.o.worth}</th><th className="num">{t.o.thisOne}</th><th>{t.o.alsoApplies}</th><th className="num">{t.o.pays}</th></tr></thead>
      <tbody>
        {carts.map(({ lines = [], ...c }, i) => {
          const bill = billOf(c, campaignId)
          const named = [...lines.slice(0, linesShown).map((l) => (l.quantity > 1 ? `${l.quantity}\u00a0×\u00a0${l.name}` : l.name || t.cart.other)), ...(lines.length > linesShown ? [t.cart.others(lines.length - linesShown)] : [])]
          return (
            <tr key={i}>
              <td className="wide">{named.join(' · ') || t.o.onlySum}</td>
              <td className="num wide" data-l={t.o.worth}>{f.money(bill.amount)}</td>
              <td className={c.key ? 'wide dim why' : 'num wide'} data-l={t.o.thisOne}><OwnDiscount cart={c} bill={bill} known={known} /></td>
              <td className="wide" data-l={t.o.alsoShort}><OtherOffers bill={bill} /></td>
              <td className="num strong wide" data-l={t.o.paysShort}><span>{f.money(bill.total)}{bill.total === 0 && <span className="sub free">{t.o.forFree}</span>}</span></td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
