import { useQuery } from '@tanstack/react-query'
import { one as codeOf } from '../../api/codes'
import * as overview from '../../api/overview'
import type { Explained, Explanation, TryResult } from '../../api/try'
import type { Line } from '../../cart/lines'
import { capital, cartLabels, type Requirement } from '../../cart/labels'
import { useFormat } from '../../format'
import { Section } from '../../parts'
import { useServerMessage } from '../../server-message'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useTargetName } from '../products/targets'
import { useReplacement } from '../support/replaced'
import { Checks } from './checks'
import { Promotions } from './promotions'
import { Remedies } from './remedies'
import { MissingSpelling, Spelling } from './spelling'
import { decisive, lacksRest, periodOf, restOfBudget, useDeclineExplanation } from './decline-reason'

type Props = { answer: TryResult & { is: 'answer' }; currency: string }

/** The visible length of a masked code. */
const endChars = 4

const refuses = (result: Explained) => result.checks?.some((c) => c.passed === false) === true && !result.valid
const failed = (result: Explained, check: string) => result.checks?.find((c) => c.name === check && c.passed === false)

/** Names the units that offers added to the cart. They are free, so they save the customer nothing on it. */
function addedItems(order: Explanation['order'], nameOf: (id: string) => string): string {
  const added = (order?.items ?? []).flatMap((item) => {
    const count = (item.quantity ?? 0) - (item.initial_quantity ?? item.quantity ?? 0)

    return count > 0 ? `${count} × ${item.product?.name ?? nameOf(item.sku_id ?? item.product_id ?? item.source_id ?? '')}` : []
  })

  return added.join(', ')
}

/** Returns the blocking code, if any, and its explanation for the user and (tell) the customer. */
function useVerdict({ answer: { whole: { order }, offers, codes, voucher = '', withLines, withOrder, named, now }, currency }: Props) {
  const { t } = useText()
  const f = useFormat()
  const inWords = useServerMessage()
  const nameOf = useTargetName()
  const w = cartLabels(t.cart, f, currency)
  const stops = codes.find((result) => refuses(result) && !result.lacks?.not_yet) ?? codes.find(refuses) ?? codes.find((result) => !result.valid)
  const { terms, gift } = stops ?? codes[0] ?? {}
  const reasonOf = useDeclineExplanation()
  const first = useQuery({ ...codeOf(voucher), enabled: voucher !== '' }).data
  const replaced = useReplacement(first)
  const whyOf = (result: Explained) => reasonOf(result, named, result === codes[0] && first?.active === true)
  // Budgets are not checked without an amount, so the overview is used to detect an exhausted one.
  const needsBudget = usePermission()('offers') && !withOrder && !now && Boolean(first?.campaign_id)
  const going = useQuery({ ...overview.ofCampaign(first?.campaign_id ?? ''), enabled: needsBudget }).data?.data
  const spent = needsBudget && going?.find((p) => p.campaign.id === first?.campaign_id)?.budget?.used_up
  const several = codes.length > 1 || Boolean(offers?.some((offer) => offer.automatic))
  const gives = gift ? t.giftCard(f.money(gift.balance, currency)) : w.gives(terms?.discount)
  const until = terms?.expiration_date && t.tried.until(f.end(terms.expiration_date))
  const needs = stops?.lacks?.not_yet ? stops.lacks.needs : undefined
  const verdict = (tone: 'ok' | 'warn' | 'bad', title: string, more: (string | false | undefined)[], customerMessage?: string) => ({ stops, terms, needs, replaced, tone, title, sentence: [...more, now && t.tried.triedAt(f.time(now))].filter(Boolean).join(' '), tell: customerMessage })
  if (spent && (!stops || needs)) return { ...verdict('bad', `${t.refusedAnswer}: ${t.going.budgetGone}`, [t.tried.withoutCart], t.tried.tellGone), needs: undefined }
  if (!stops) {
    const off = order ? (order.initial_amount ?? order.amount) - order.total_amount : 0
    const title = off > 0 ? (several ? t.tried.takeOff : t.tried.takesOff)(f.money(off, currency)) : gives ? t.tried.gives(gives) : t.validAnswer
    const cartTitle = off > 0 ? t.tried.automatic.total(f.money(off, currency)) : offers?.length ? t.tried.automatic.applies : t.tried.automatic.none
    const pays = order && (off > 0 ? t.toPay(f.money(order.total_amount, currency), f.money(order.total_amount + off, currency)) : t.tried.pays(f.money(order.total_amount, currency)))
    const gifts = addedItems(order, nameOf)
    return verdict('ok', codes.length > 0 ? title : cartTitle, [pays ?? t.tried.withoutCart, gifts && t.tried.addsFree(gifts), until])
  }
  const name = terms?.campaign ? `“${terms.campaign}”` : t.tried.theCode
  if (needs && !withLines && needs.some((n) => n.kind === 'item' || n.of || n.except)) { // no items were entered
    return { ...verdict('warn', t.tried.dependsOnCart, [t.tried.addProducts]), needs: undefined, stops: undefined }
  }
  if (needs) {
    const lacks = w.lacks(needs)
    const cartNeeds = needs.filter((n) => n.kind !== 'customer')
    const customerMessage = [t.tried.tellGood, cartNeeds.length > 0 && t.tried.tellNeeds(w.lacks(cartNeeds)), cartNeeds.length < needs.length && t.tried.tellSignIn, gives && t.tried.tellGives(gives)]
    return verdict('warn', several ? t.tried.notYetOf(stops.code, lacks) : t.tried.notYet(lacks), [gives && t.tried.after(name, gives), until], customerMessage.filter(Boolean).join(' '))
  }
  const about = [several && t.tried.codeLine(stops.code), terms?.campaign && name, gives].filter(Boolean).join(' · ')
  const where = inWords(failed(stops, 'branch')?.wanted)
  if (where && (stops.key === 'redemption_rules_violated' || stops.lacks)) return verdict('warn', where, [about], t.tried.tellRefusedHere(where))
  if (several && stops.key === 'no_effect') return verdict('warn', t.tried.takesNothing(stops.code), [])
  if (several && !refuses(stops)) return verdict('warn', t.tried.notTogether(stops.code), [t.tried.notTogetherWhy])
  if (stops.key === 'not_found' && stops.code.length === endChars) return verdict('bad', `${t.refusedAnswer}: ${t.refusals['not_found']}`, [t.tried.onlyItsEnd])
  if (stops.key === 'not_found') return verdict('bad', `${t.refusedAnswer}: ${t.refusals['not_found']}`, [about, t.tried.readAgain], t.tried.tellUnknown)
  const check = decisive(stops, named)
  if (check && lacksRest(check)) return verdict('warn', `${t.refusedAnswer}: ${whyOf(stops).why}`, [t.tried.codeIsFree, about], whyOf(stops).tell)
  const rest = restOfBudget(check)
  const { why, tell } = replaced && stops === codes[0] ? { why: t.lost.wasLost, tell: t.lost.tell } : rest > 0 ? { why: t.tried.tooLittleLeft(f.money(rest, currency)), tell: t.tried.tellTooLittle } : whyOf(stops)
  const period = periodOf(check)
  const anew = period && t.going.beginsAnew[period]
  return verdict('bad', `${t.refusedAnswer}: ${why}`, [anew, about], (check?.key ?? stops.key) === 'missing_customer' ? `${t.tried.tellGuest} ${t.tried.tellSignIn}` : [t.tried.tellRefused(tell), anew].filter(Boolean).join(' '))
}

export function Headline(props: Props) {
  const { t } = useText()
  const { tone, title, sentence, needs } = useVerdict(props)
  const { caller, stranger, misspelt } = props.answer
  return <div className={`answer ${(stranger || misspelt.length > 0) && tone === 'ok' ? 'warn' : tone}`}><div><h2>{title}</h2><p>{sentence} {caller && <span>{t.tried.triedFor(caller.name)}</span>}</p>{!caller && stranger && <p><b>{t.tried.stranger(stranger)}</b></p>}{!needs && <Spelling misspelt={misspelt} />}</div></div>
}

/** Unmet requirements, then remedies. */
export function Details({ lines, ...props }: Props & { lines: Line[] }) {
  const { t } = useText()
  const f = useFormat()
  const { answer: { whole: { order, promotions = [] }, offers, codes, caller, misspelt }, currency } = props
  const { stops, terms, needs, replaced, tell } = useVerdict(props)
  const spelling = (needs ? misspelt : []).map(({ written }) => (written ? t.tried.typeItSo(written) : t.tried.typeItAsPrinted))
  const conditions = terms ? cartLabels(t.cart, f, currency).conditions(terms) : []
  const taken = [
    ...lines.flatMap((l, i) => (order?.items?.[i]?.discount_amount ? [[l.name, order.items[i].discount_amount] as const] : [])),
    ...(codes.length > 1 ? codes.map((result) => [t.tried.codeLine(result.code), result.amount ?? 0] as const) : []),
  ]
  return (
    <>
      {needs && <Section title={t.tried.missing}><ul className="facts">{needs.map((n, i) => <Missing key={i} need={n} currency={currency} />)}<MissingSpelling misspelt={misspelt} /></ul></Section>}
      {offers && order && <Promotions order={order} offers={offers} promotions={promotions} lines={lines} currency={currency} />}
      {!stops && !offers && taken.length > 0 && <Section title={t.tried.takes}><ul className="facts">{taken.map(([name, much], i) => <li key={i}>{name}<span className="num">{f.money(-much, currency)}</span></li>)}</ul></Section>}
      {!needs && conditions.length > 0 && (stops || codes.length === 1) && <Section title={t.tried.isFor}><ul className="facts"><li>{conditions.join(' · ')}</li></ul></Section>}
      {stops && <Remedies caller={caller} sentence={tell && [tell, ...new Set(spelling)].join(' ')} makesUp={stops.key !== 'not_found' && !replaced} beside={terms?.campaign} />}
      {codes.length > 0 && <Checks codes={codes} currency={currency} />}
    </>
  )
}

function Missing({ need, currency }: { need: Requirement; currency: string }) {
  const { t } = useText()
  const w = cartLabels(t.cart, useFormat(), currency)
  const { actual, least, missing } = need
  return (
    <li>
      <b>{capital(w.missing(need).join(' '))}</b>
      <div className="dim">
        {missing && least ? <><div className="gauge" aria-hidden="true"><span style={{ width: `${(100 * (actual ?? 0)) / least}%` }} /></div>{t.cart.has(w.measure(need, actual ?? 0), w.measure(need, least))}</> : (need.message ?? w.need(need))}
      </div>
    </li>
  )
}
