import { IconAddressBook, IconArrowRight, IconArrowsExchange, IconBolt, IconBuildingStore, IconFlask, IconGift, IconPackage, IconReceipt, IconSearch, IconSpeakerphone, IconTicket, IconX, type Icon } from '@tabler/icons-react'
import { useQueries, useQuery } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { root } from '../../api/client'
import * as codes from '../../api/codes'
import * as customers from '../../api/customers'
import * as find from '../../api/search'
import * as orders from '../../api/orders'
import type { components } from '../../api/schema'
import { nameHint, shortName } from '../../campaign-name'
import { useFormat } from '../../format'
import { matchPages, useSearchablePages } from '../../navigation/search'
import { usePermission, useSession } from '../../session'
import { useText } from '../../text'
import { unhandled } from '../../unhandled'
import { cardSuffix, useOrderName } from './names'

type Match = components['schemas']['Found'] & { /** Explains a match that is not obvious. */ related?: string | undefined }
export type Choice = { key: string; group: string; kind?: string | undefined; Sign: Icon; title: string; more?: string | undefined; go: () => unknown }

/** The number of codes whose owner and last order are looked up. */
const relatedMost = 2
/** The minimum length for substring search. */
const partLeast = 3

const words = (...all: (string | null | undefined | false)[]) => all.filter(Boolean).join(' · ')
const isExactMatch = (o: Match) => o.by !== 'name' && o.by !== 'last_four'
const isIn = (code: string, text: string) => code.toLowerCase().includes(text.replace(/\s+/g, '-').toLowerCase())

/** Returns results, exact matches first, and suggested actions. settled means that all queries have finished. */
export function useSearchResults(text: string) {
  const pages = useSearchablePages()
  const { t } = useText()
  const may = usePermission()
  const navigate = useNavigate()
  const { sees_codes } = useSession()
  const exact = useQuery(find.lookup(text))
  const hits = text && !exact.isPlaceholderData ? exact.data?.data : undefined
  const looksOn = hits !== undefined && text.length >= partLeast && !hits.some(isExactMatch)
  const named = useQuery({ ...find.customersByName(text), enabled: looksOn && may('customers') })
  const inPart = useQuery({ ...find.codesContaining(text), enabled: looksOn && sees_codes && may('codes') })
  const numbered = useQuery({ ...find.ordersByNumber(text), enabled: looksOn && /\d/.test(text) && may('redemptions') })
  const shows = (v: { code?: string; type?: string }) => isIn(v.type === 'GIFT_VOUCHER' ? (v.code ?? '').slice(-4) : (v.code ?? ''), text)
  const found: Match[] = [
    ...(hits ?? []),
    ...(named.data?.customers ?? []).map((c) => ({ object: 'customer' as const, by: 'name' as const, id: c.id, name: c.name, email: c.email, source_id: c.source_id })),
    ...(inPart.data?.vouchers ?? []).toSorted((a, b) => Number(shows(b)) - Number(shows(a)) || Number(a.gift?.balance === 0) - Number(b.gift?.balance === 0)).map((v) => ({ object: 'voucher' as const, by: 'name' as const, id: v.id, code: v.code, campaign: v.campaign, type: v.type, amount: v.gift?.balance, currency: v.gift?.currency,
      related: shows(v) ? undefined : isIn(v.code ?? '', text) ? t.desk.findHidden(text) : t.desk.findElsewhere(text) })),
    ...(numbered.data?.orders ?? []).map((o) => ({ object: 'order' as const, by: 'name' as const, id: o.id, source_id: o.source_id, status: o.status, created_at: o.created_at })),
  ]
  const { related, holderOf } = useRelated(found)
  const once = [...found, ...related].filter((o, i, all) => o.object === 'refusal' || all.findIndex((result) => result.id === o.id) === i)
  const things = useOrderAmounts(once).map(useResultOf(text, holderOf)).map((result, i, all) => // two cards may share a suffix
    (once[i]?.object === 'voucher' && all.some((other) => other !== result && other.title === result.title) ? { ...result, title: `${result.title} #${once[i].id?.slice(-4)}` } : result))
  const has = (name: string) => name.toLowerCase().includes(text.toLowerCase())
  const listed = [...things, ...(hits ? matchPages(pages, text) : []).map((p): Choice => ({ key: `${p.to}#${p.hash}`, group: t.desk.findPages, Sign: IconArrowRight, title: p.name, more: p.section, go: () => navigate({ to: p.to, hash: p.hash }) }))]
  const isExact = (c: Choice, o: Match | undefined) => c.title.toLowerCase() === text.toLowerCase() || (o !== undefined && !o.related && isExactMatch(o))
  const exactly = listed.filter((c, i) => isExact(c, once[i]))
  const results = [...new Set([...exactly, ...listed])]

  const action = (Sign: Icon, title: string, go: () => unknown, more?: string): Choice => ({ key: title, group: t.desk.findDo, Sign, title, more, go })
  const code = found.find((o) => o.object === 'voucher' && !find.isDeleted(o) && (o.by === 'code' || o.by === 'last_four' || sees_codes))
  const always = [
    may('offers', 'change') && action(IconBolt, t.desk.findCreate, () => navigate({ to: '/campaigns/new', search: { step: 1, draft: '', from: '' } })),
    may('redeem', 'change') && action(IconBuildingStore, t.desk.findTill, () => location.assign(`${root}till/`)),
  ]
  const actions = [
    code && may('try') && action(IconFlask, t.desk.findTry, () => navigate({ to: '/try', state: { tryCode: sees_codes ? code.code : code.by === 'code' ? text : code.id } }), t.desk.findTryWhy),
    named.data?.has_more && action(IconSearch, t.desk.findByName(text), () => navigate({ to: '/customers', search: { q: text, cursor: '' } })),
    inPart.data?.has_more && action(IconSearch, t.desk.findInCodes(text), () => navigate({ to: '/codes', search: { q: text.replace(/\s+/g, '-'), campaign: '', state: '', cursor: '' } })),
    ...always.filter((result) => result && (results.length > 0 || has(result.title))), // Enter does nothing without a match
  ].flatMap((result) => result || [])
  const queries = [exact, named, inPart, numbered]
  return { results, actions, settled: hits !== undefined && !queries.some((q) => q.isFetching || q.error), failed: queries.find((q) => q.error) }
}

/**
 * Returns the owner and last order of the first codes. Failed lookups are omitted; their own pages
 * show the error.
 */
function useRelated(found: Match[]) {
  const { t } = useText()
  const may = usePermission()
  const some = found.filter((o) => o.object === 'voucher' && o.by !== 'customer' && !find.isDeleted(o)).slice(0, relatedMost)
  const whole = useQueries({ queries: some.map((o) => codes.one(o.id ?? '')) })
  const uses = useQueries({ queries: may('redemptions') ? some.map((o) => codes.uses(o.id ?? '')) : [] })
  const holders = useQueries({ queries: may('customers') ? [...new Set(whole.flatMap((v) => v.data?.holder_id ?? []))].map(customers.one) : [] })
  const holderOf = (code: string | undefined) => holders.find((c) => c.data && c.data.id === whole.find((v) => v.data?.id === code)?.data?.holder_id)?.data
  const related = some.flatMap((o, i): Match[] => {
    const end = `•••• ${(o.code ?? '').slice(-4)}`
    const holder = holderOf(o.id)
    const last = uses[i]?.data?.redemption_entries?.find((r) => r.object === 'redemption' && r.status !== 'ROLLED_BACK' && r.order?.id)
    return [
      ...(holder ? [{ object: 'customer' as const, by: 'code' as const, id: holder.id, name: holder.name, source_id: holder.source_id, related: t.desk.findHolds(end) }] : []),
      ...(last?.order ? [{ object: 'order' as const, by: 'code' as const, id: last.order.id, source_id: last.order.source_id, created_at: last.date, related: t.desk.findUsed(end) }] : []),
    ]
  })
  return { related, holderOf: (code: string | undefined) => holderOf(code)?.name }
}

/** Uses each order's gross amount. Search returns the amount due, which is zero if a card paid. */
function useOrderAmounts(found: Match[]): Match[] {
  const whole = useQueries({ queries: found.filter((o) => o.object === 'order').map((o) => orders.one(o.id ?? '')) })
  return found.map((o) => {
    const order = whole.find((q) => q.data?.id === o.id)?.data
    return o.object === 'order' ? { ...o, amount: order?.amount, currency: order?.currency } : o
  })
}

/** Converts a match to a result row. */
function useResultOf(query: string, holderOf: (code: string | undefined) => string | undefined) {
  const { t } = useText()
  const f = useFormat()
  const navigate = useNavigate()
  const nameOf = useOrderName()
  return (o: Match, i: number): Choice => {
    const id = o.id ?? ''
    const result = { key: `${o.object} ${id} ${i}`, kind: t.desk.foundKinds[o.object] ?? o.object }
    const money = o.amount !== undefined && f.money(o.amount, o.currency)
    switch (o.object) {
      case 'voucher':
        return { ...result, group: t.codes, Sign: money ? IconGift : IconTicket, title: o.code === '…' || o.type === 'GIFT_VOUCHER' || find.isDeleted(o) ? cardSuffix(id, o.code ?? '') : (o.code ?? ''), more: words(find.isDeleted(o) && t.closing.deleted, money ? t.desk.findCard(money) : o.campaign, holderOf(id), o.related), go: () => navigate({ to: '/codes/$id', params: { id } }) }
      case 'customer':
        return { ...result, group: t.customers, Sign: IconAddressBook, title: o.name || o.source_id || t.desk.nameless, more: o.related ?? words(o.email, o.source_id), go: () => navigate({ to: '/customers/$id', params: { id } }) }
      case 'order':
        return { ...result, group: t.orders, Sign: IconReceipt, ...(nameOf(o) === o.source_id ? { kind: undefined, title: t.closing.order(nameOf(o)) } : { title: nameOf(o) }), more: words(money, o.related, t.desk.orderStatus[o.status ?? ''], f.time(o.created_at)), go: () => navigate({ to: '/orders/$id', params: { id } }) }
      case 'campaign':
        return { ...result, group: t.campaigns, Sign: IconSpeakerphone, title: shortName(o.name ?? id), more: nameHint(o.name ?? id), go: () => navigate({ to: '/campaigns/$id', params: { id } }) }
      case 'product':
        return { ...result, kind: t.g.product, group: t.g.products, Sign: IconPackage, title: o.name || o.source_id || id, more: words(o.source_id), go: () => navigate({ to: '/products/$id', params: { id } }) }
      case 'refusal':
        return { ...result, group: t.redemptions, Sign: IconX, title: t.refusals[o.key ?? ''] ?? t.going.otherReason, more: words(o.source_id, f.time(o.created_at)), go: () => navigate({ to: '/redemptions', search: { result: 'refused', campaign: '', customer: '', from: '', until: '', request: query, cursor: '' } }) }
      case 'redemption':
      case 'redemption_rollback':
        return { ...result, group: t.redemptions, Sign: IconArrowsExchange, title: f.time(o.created_at), more: id, go: () => navigate({ to: '/redemptions/$id', params: { id } }) }
      default:
        return unhandled(o.object, { ...result, group: result.kind, Sign: IconSearch, title: id, go: () => undefined })
    }
  }
}
