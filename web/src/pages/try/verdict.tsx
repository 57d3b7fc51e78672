import { Button, CopyButton } from '@mantine/core'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import type { Line } from '../../cart/lines'
import { capital, cartWords, type Need } from '../../cart/words'
import { useFormat } from '../../format'
import { Section } from '../../parts'
import { useMay, useSession } from '../../session'
import { useText } from '../../text'
import type { Caller, Explained, Tried } from '../../api/try'
import { Checks } from './checks'

type Answer = Tried & { is: 'answer' }

/** One sentence, then what is missing, then what one can do. */
export function Verdict({ answer: { whole, codes, caller }, lines, currency }: { answer: Answer; lines: Line[]; currency: string }) {
  const { t } = useText()
  const f = useFormat()
  const w = cartWords(t.cart, f, currency)
  const refuses = (one: Explained) => one.checks?.some((c) => c.passed === false) === true && !one.valid
  const stops = codes.find((one) => refuses(one) && !one.lacks?.not_yet) ?? codes.find(refuses) ?? codes.find((one) => !one.valid)
  const { terms, gift } = stops ?? codes[0] ?? {}
  const gives = gift ? t.giftCard(f.money(gift.balance, currency)) : w.gives(terms?.discount)
  const until = terms?.expiration_date && (stops?.lacks?.not_yet || !stops) ? t.tried.until(f.lastDay(terms.expiration_date)) : ''
  const conditions = terms ? w.conditions(terms) : []
  const { order } = whole
  const off = order ? (order.initial_amount ?? order.amount) - order.total_amount : 0
  const needs = stops?.lacks?.not_yet ? stops.lacks.needs : undefined
  const why = t.refusals[stops?.key ?? ''] ?? t.tried.subjects.other
  const [tone, title, sentence] = !stops ? ['ok', off > 0 ? (codes.length > 1 ? t.tried.takeOff : t.tried.takesOff)(f.money(off, currency)) : gives ? t.tried.gives(gives) : t.validAnswer, order && t.toPay(f.money(order.total_amount, currency), f.money(order.total_amount + off, currency))]
    : needs ? ['warn', codes.length > 1 ? t.tried.notYetOf(stops.code, w.lacks(needs)) : t.tried.notYet(w.lacks(needs)), gives && t.tried.after(terms?.campaign ? `“${terms.campaign}”` : t.tried.theCode, gives)]
    : codes.length > 1 && stops.key === 'no_effect' ? ['warn', t.tried.takesNothing(stops.code)]
    : codes.length > 1 && !refuses(stops) ? ['warn', t.tried.notTogether(stops.code), t.tried.notTogetherWhy]
    : ['bad', `${t.refusedAnswer}: ${why}`, [codes.length > 1 && t.tried.codeLine(stops.code), terms?.campaign && `“${terms.campaign}”`, gives].filter(Boolean).join(' · ')]
  const taken = [
    ...lines.flatMap((l, i) => (order?.items?.[i]?.discount_amount ? [[l.name, order.items[i].discount_amount] as const] : [])),
    ...(codes.length > 1 ? codes.map((one) => [t.tried.codeLine(one.code), one.amount ?? 0] as const) : []),
  ]
  return (
    <>
      <div className={`answer ${tone}`} role="status"><div><h2>{title}</h2><p>{[sentence, until].filter(Boolean).join(' ')}</p></div></div>
      {needs && <Section title={t.tried.missing}><ul className="facts">{needs.map((n, i) => <Missing key={i} need={n} currency={currency} />)}</ul></Section>}
      {!stops && taken.length > 0 && <Section title={t.tried.takes}><ul className="facts">{taken.map(([name, much], i) => <li key={i}>{name}<span className="num">{f.money(-much, currency)}</span></li>)}</ul></Section>}
      {!needs && conditions.length > 0 && (stops || codes.length === 1) && <Section title={t.tried.isFor}><ul className="facts"><li>{conditions.join(' · ')}</li></ul></Section>}
      {stops && <CanDo caller={caller} sentence={needs ? `${t.tried.tellNeeds(w.lacks(needs))}${gives && ` ${t.tried.tellGives(gives)}`}` : tone === 'bad' ? t.tried.tellRefused(why) : undefined} />}
      <Checks codes={codes} currency={currency} />
    </>
  )
}

function Missing({ need, currency }: { need: Need; currency: string }) {
  const { t } = useText()
  const w = cartWords(t.cart, useFormat(), currency)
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

/** Only what the viewer's role may do is offered. */
function CanDo({ caller, sentence }: { caller: Caller | undefined; sentence: string | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const may = useMay()
  const left = useSession().goodwill_left
  const toCustomer = (words: string) => caller && <Button variant="default" renderRoot={(props) => <Link to="/customers/$id" params={{ id: caller.id }} {...props} />}>{words}</Button>
  const way = (title: string, text: string, action: ReactNode) => <li><div><b>{title}</b><p>{text}</p></div>{action}</li>
  return (
    <Section title={caller ? t.tried.canDoFor(caller.name) : t.tried.canDo}>
      <ul className="facts">
        {sentence && way(t.tried.tell, `“${sentence}”`, isSecureContext && <CopyButton value={sentence}>{({ copied, copy }) => <Button variant="default" onClick={copy}>{copied ? t.tried.copied : t.tried.copy}</Button>}</CopyButton>)}
        {may('hand_out', 'change') && way(t.tried.another, caller ? t.tried.anotherWhy : t.tried.anotherWho, toCustomer(t.desk.handOut))}
        {caller && may('goodwill', 'change') && left !== 0 && way(t.tried.goodwill, [left !== undefined && t.tried.goodwillLeft(f.money(left)), t.tried.goodwillWhere].filter(Boolean).join(' '), toCustomer(t.tried.toCustomer))}
      </ul>
    </Section>
  )
}
