import { IconArrowNarrowRight } from '@tabler/icons-react'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import * as campaigns from '../../api/campaigns'
import type { Request } from '../../api/requests'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { useGives } from '../../gives'
import { useMay } from '../../session'
import { useText } from '../../text'
import { useRuleSentence } from '../rules/sentence'

type Schemas = components['schemas']

export const changeOf = (r: Request, field: string) => r.changes.find((c) => c.field === field)
export const nameOf = (who: Schemas['Actor'] | undefined) => who?.name || who?.id || ''
const starts = (r: Request) => r.about.type === 'campaign' && changeOf(r, 'active')?.after === true && !changeOf(r, 'job')

/** People by their names, and what one of them has said. */
export function usePeople() {
  const { t, locale } = useText()
  const list = (type: Intl.ListFormatType) => (people: Schemas['Actor'][]) => new Intl.ListFormat(locale, { type }).format(people.map(nameOf))
  return { all: list('conjunction'), oneOf: list('disjunction'), asked: (r: Request) => (r.reason ? t.rq.says(nameOf(r.asked_by), r.reason) : t.rq.asked(nameOf(r.asked_by))) }
}

/** What a request is for: the words before the name of what it is about. */
export function useSubject() {
  const { t } = useText()
  const f = useFormat()
  return (r: Request): [words: string, name: string] => {
    const name = r.about.name ?? ''
    if (r.about.type === 'voucher') return r.about.id ? [t.rq.topUp(f.money(r.money, r.currency)), name] : [t.rq.newCard(f.money(r.money, r.currency)), name && `(${name})`]
    return [starts(r) ? t.rq.start : t.rq.kinds[r.kind], name]
  }
}

export function Subject({ request: r }: { request: Request }) {
  const may = useMay()
  const [words, name] = useSubject()(r)
  const { type, id } = r.about
  if (id && type === 'campaign' && may('offers')) return <>{words} <Link to="/campaigns/$id" params={{ id }} search={{ tab: r.kind === 'file' ? 'codes' : 'overview', range: '30d', as: 'chart', cursor: '' }}>{name}</Link></>
  if (id && type === 'voucher' && may('code')) return <>{words} <Link to="/codes/$id" params={{ id }}>{name}</Link></>
  return <>{words} {name}</>
}

const amounts = /^(budget|balance|largest_card|gift_amount|goodwill_a_day|card_sales_a_day|releases\.(budget|card)_above)/

/** A value of a field in words. What has none stands as it is: nothing that is released is left out. */
function useValue(currency: string | undefined) {
  const { t } = useText()
  const f = useFormat()
  const gives = useGives()
  const rule = useRuleSentence()
  const limit = (l: Schemas['CampaignLimit']) => {
    const money = f.money(l.discount_amount ?? l.gift_amount ?? l.order_amount, currency)
    return [l.redemptions ? t.rq.uses(l.redemptions) : l.order_amount ? t.rq.ordersOf(money) : money, t.rq.scopes[l.scope], l.period && t.o.periods[l.period]].filter(Boolean).join(' ')
  }
  return (field: string, value: unknown): string => {
    if (value === undefined) return field === 'quantity' || field === 'per_customer' ? t.rq.unlimited : t.rq.nothing
    if (field === 'type') return value === 'AUTO_UPDATE' ? t.rq.yes : t.rq.no
    if (typeof value === 'boolean') return value ? t.rq.yes : t.rq.no
    if (typeof value === 'number') return amounts.test(field) ? f.money(value, currency) : f.count(value)
    if (typeof value === 'string') return field.endsWith('_date') ? f.time(value) : field === 'job' ? (t.j.types[value] ?? value) : value
    if (field === 'discount' || field === 'gift') return gives({ [field]: value })
    if (field === 'limits') return (value as Schemas['CampaignLimit'][]).map(limit).join('; ')
    if (field === 'conditions') return rule(value as object)
    if (field === 'redemption') return Object.entries(value as Record<string, number | null>).map(([name, n]) => `${t.rq.fields[name] ?? name}: ${n === null ? t.rq.unlimited : f.count(n)}`).join('; ')
    return Array.isArray(value) ? value.join(', ') : JSON.stringify(value)
  }
}

const Line = ({ name, children }: { name: string; children: ReactNode }) => <div><dt>{name}</dt><dd>{children}</dd></div>

function Becomes({ from, to }: { from: string; to: string }) {
  const { t } = useText()
  return <><span className="was">{from}</span> <IconArrowNarrowRight size={16} stroke={1.6} role="img" aria-label={t.rq.becomes} /> <b>{to}</b></>
}

const order = ['job', 'discount', 'gift_amount', 'budget', 'start_date', 'expiration_date']
const place = (field: string) => (order.includes(field) ? order.indexOf(field) : order.length)

/** Before and after, and what follows from it. */
export function Facts({ request: r }: { request: Request }) {
  const { t } = useText()
  const f = useFormat()
  const value = useValue(r.currency)
  if (r.kind === 'file') return <FileFacts request={r} />
  const whole = starts(r) || !r.about.id || Boolean(changeOf(r, 'job')) // there is no before
  const plain = (c: Request['changes'][number]) => whole && (['name', 'currency', 'time_zone'].includes(c.field) || (c.field === 'active' && starts(r)) || (c.field === 'type' && c.after !== 'AUTO_UPDATE'))
  return (
    <dl className="sums">
      {r.changes.filter((c) => !plain(c)).sort((a, b) => place(a.field) - place(b.field)).map((c) => (
        <Line key={c.field} name={t.rq.fields[c.field] ?? c.field}>
          {whole || c.field === 'rule' ? <b>{value(c.field, c.after)}</b> : <Becomes from={value(c.field, c.before)} to={value(c.field, c.after)} />}
        </Line>
      ))}
      {r.about.type !== 'voucher' && Boolean(r.codes_count) && <Line name={t.rq.codes}><b>{f.count(r.codes_count)}</b></Line>}
      {r.about.type !== 'voucher' && Boolean(r.money) && <Line name={t.rq.money}><b>{f.money(r.money, r.currency)}</b></Line>}
      {r.about.type === 'campaign' && r.about.id && (starts(r) ? <Most name={t.rq.most} campaign={r.about.id} codes={r.codes_count} /> : <Left request={r} campaign={r.about.id} />)}
    </dl>
  )
}

function FileFacts({ request: r }: { request: Request }) {
  const { t } = useText()
  return (
    <dl className="sums">
      <Line name={t.rq.inFile}><b>{t.rq.freeCodes(r.codes_count ?? 0)}</b></Line>
      <Most name={t.rq.mostOfFile} campaign={r.about.id ?? ''} codes={r.codes_count} />
      <Line name={t.rq.kept}>{changeOf(r, 'keep_codes')?.after ? t.rq.keptYes : t.rq.keptNo}</Line>
      <Line name={t.rq.canLoad(nameOf(r.asked_by))}>{t.rq.forADay}</Line>
    </dl>
  )
}

function Most({ name, campaign, codes }: { name: string; campaign: string; codes: number | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const cost = useQuery(campaigns.preflight(campaign, codes ? { codes } : {})).data?.cost
  return <Line name={name}><b>{!cost ? '…' : cost.most_amount === undefined ? t.rq.noBound : f.money(cost.most_amount, cost.currency)}</b></Line>
}

/** What is free of a budget that changes. */
function Left({ request: r, campaign }: { request: Request; campaign: string }) {
  const { t } = useText()
  const f = useFormat()
  const { before, after } = changeOf(r, 'budget') ?? {}
  const limits = useQuery({ ...campaigns.summary(campaign), enabled: typeof before === 'number' }).data?.limits
  const budget = limits?.find((l) => !l.period && (l.discount_amount ?? l.gift_amount) !== undefined)
  if (!budget) return null
  const free = (of: unknown) => (typeof of === 'number' ? f.money(Math.max(0, of - budget.used - budget.locked), r.currency) : t.rq.noBound)
  return <Line name={t.rq.free}><Becomes from={free(before)} to={free(after)} /></Line>
}
