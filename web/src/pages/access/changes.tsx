import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import * as campaigns from '../../api/campaigns'
import type { AuditEntry } from '../../api/client'
import { shortName } from '../../campaign-name'
import { useMemberName } from '../../member-name'
import { useFormat } from '../../format'
import { usePermission } from '../../session'
import { useSettingLabels } from '../../setting-labels'
import { useText } from '../../text'
import { endOf } from '../../zone'
import { useScopeLabel, webShop } from '../branches/limit-scope'
import { useOrderName, useReason } from '../support/names'

type Change = AuditEntry['changes'][number]

/** Reports whether a field holds an API enum rather than user text. */
const isWord = (field: string) => !field.startsWith('metadata.') && /(type|effect|quantity|evaluation|defaults|idempotency_source|email_identity|object|channel|gift_cards|_rule|_mode|cause|consent|allow|category_hierarchy|repricing)$/.test(field)

/** Reports whether a field is internal to the wizard or server. */
const isNote = ({ field }: Change, event: string) =>
  /^metadata\.draft\.|\.(logic|evaluation|related_object_parent\.(id|object))$|^assigned_at$|applicable_to\.(\d+\.)?object$/.test(field) || (field === 'key' && !/^(staff_member|branch|till|product|sku)\./.test(event))

/** Reports whether an update changed only internal fields. */
export const isEmptyChange = (a: AuditEntry) => a.event === 'campaign.updated' && a.changes.every((c) => isNote(c, a.event))

const isId = (text: string) => /^([0-9a-f]{32}|[a-z]+_[0-9a-z]{16,})$/.test(text)

/** Returns the name of an entry's subject, omitting generated IDs. */
export function useName() {
  const { t } = useText()
  const colleague = useMemberName()
  const orderName = useOrderName()
  return ({ event, resource_id: id, resource_name: name = '' }: AuditEntry) => {
    if (event.startsWith('order.')) return orderName({ id, source_id: name })
    if (event.startsWith('job.')) return t.j.types[name] ?? ''
    if (event === 'project.updated' && name === 'default') return ''
    return (event.startsWith('staff_') && name && colleague(name)) || shortName(name.split('/').filter((part) => !isId(part)).join('/'))
  }
}

function CampaignName({ id }: { id: string }) {
  const { data } = useQuery({ ...campaigns.one(id), enabled: usePermission()('offers') })

  return shortName(data?.name ?? (isId(id) ? '…' : id))
}

export function useActorName() {
  const { t } = useText()
  const colleague = useMemberName()
  return (a: AuditEntry) => (a.by_type === 'staff' && colleague(a.by)) || a.by || t.auditServer
}

/** Returns a field's label, or undefined for technical fields. */
function useLabel({ event, changes, resource_id: id }: AuditEntry) {
  const { t } = useText()
  const ofBranches = changes.some((c) => c.field.startsWith('limits.per_branch.'))
  const scopeLabel = useScopeLabel(ofBranches)
  const today = useQuery({ ...campaigns.one(id), enabled: usePermission()('offers') && ofBranches && event === 'campaign.updated' }).data
  const withWebShop = !today?.branch_ids?.length && !today?.limits?.some((l) => l.branch_id === webShop) && !changes.some((c) => c.field.includes(webShop) && c.after !== undefined)
  const known = (word: string) => t.auditFields[word] ?? t.r.operators[word]
  return (field: string): string | undefined => {
    const words = field.split('.').filter((word) => !/^\d+$/.test(word))
    const [first, scope = '', ...more] = words
    const last = words.at(-1) ?? ''
    if (field === 'key') return known(event.startsWith('staff_member.') ? 'email' : 'source_id')
    if (first === 'metadata' && scope) return t.auditNote(words.slice(1).join(' '))
    if (first === 'display_names' && scope) return `${known('display_name')} (${scope})`
    if (first === 'definition' && last === 'name') return known('condition')
    if (words.includes('applicable_to') && last === 'id') return t.trace.amongProducts
    if (first !== 'limits' || !scope) return known(last)
    const branch = more.find((word) => word.startsWith('brn_'))
    return [known(`limit.${last}`), scopeLabel({ scope, branch_id: branch }, scope === 'per_branch' && withWebShop), ...more.map((word) => (t.o.periods as Record<string, string>)[word])].filter(Boolean).join(' ')
  }
}

const units = { Y: 'year', M: 'month', W: 'week', D: 'day', TH: 'hour', TM: 'minute', TS: 'second' }

/** Returns a value's label, or undefined for unknown enums and IDs. */
function useValueLabel(event: string) {
  const { t, locale } = useText()
  const f = useFormat()
  const may = usePermission()
  const reasonOf = useReason()
  const weekday = (day: string) => new Date(Date.UTC(2023, 0, 1 + Number(day))).toLocaleDateString(locale, { weekday: 'long', timeZone: 'UTC' })
  const span = (text: string) => [...text.matchAll(/(\d+)([A-Z])/g)].map(({ 1: n, 2: unit = '', index }) =>
    new Intl.NumberFormat(locale, { style: 'unit', unitDisplay: 'long', unit: units[(text.slice(0, index).includes('T') ? `T${unit}` : unit) as keyof typeof units] }).format(Number(n))).join(' ')
  const word = (text: string, field: string) => {
    if (field === 'scopes') return t.keyAreas[text]
    if (/^definition\..*name$/.test(field)) return t.r.subjects[text]
    if (isWord(field)) return t.auditValues[text] ?? (t.u.allows as Record<string, string>)[text]
    return isId(text) && field !== 'app_id' ? undefined : text
  }
  return (value: unknown, { field, currency }: Change) => {
    const text = String(value)
    if (/(^|\.)campaign$/.test(field)) return <CampaignName id={text} />
    if (field === 'name' && shortName(text) !== text) return shortName(text)
    if (field === 'holder_id') return may('customers') ? <Link to="/customers/$id" params={{ id: text }}>{t.auditCustomer}</Link> : t.auditSomeCustomer
    if (field === 'reason' && event.startsWith('order.')) return reasonOf(text)
    const [, order, detail = ''] = (field === 'reason' && /^order (ord_\w+) (.+)$/.exec(text)) || [] // the server's reason for a card sale
    if (order && t.auditSales[detail]) return may('redemptions') ? <Link to="/orders/$id" params={{ id: order }}>{t.auditSales[detail]}</Link> : t.auditSales[detail]
    if (field === 'role') return (t.roles as Record<string, string>)[text] ?? t.keyRoles[text]
    if (field === 'status' && event.startsWith('request.')) return (t.rq.states as Record<string, string>)[text]
    if (field === 'evaluation') return t.auditValues[`evaluation.${text}`]
    if (/(start|expiration)_time$/.test(field)) return f.timeOfDay(text)
    if (/days?_of_week$/.test(field)) return text.split(', ').map(weekday).join(', ')
    if (typeof value === 'number') return currency ? f.money(value, currency) : f.count(value)
    if (typeof value === 'boolean') return value ? t.auditYes : t.auditNo
    if (/^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(text)) return field.endsWith('expiration_date') && endOf(text, f.zone).time === '24:00' ? `${f.lastDay(text)}, ${f.timeOfDay('24:00')}` : f.time(text)
    if (/^P(?=.)(\d+[YMWD])*(T(\d+[HMS])+)?$/.test(text) && /(duration|interval|published_for)$/.test(field)) return span(text)
    if (/^\d+ bytes$/.test(text)) return t.auditLong
    const all = text.split(', ').map((part) => word(part, field))
    return all.includes(undefined) ? undefined : all.join(', ')
  }
}

/** Lists each field's old and new value. Unlabeled fields are summarized in one line. */
export function Changes({ entry }: { entry: AuditEntry }) {
  const { t } = useText()
  const label = useLabel(entry)
  const valueLabel = useValueLabel(entry.event)
  const settingLabels = useSettingLabels()
  const settings = entry.event.startsWith('project.') ? settingLabels : undefined

  const lines = entry.changes.filter((c) => !isNote(c, entry.event)).map((c) => {
    const [before, after] = [c.before, c.after].map((value) => (value === undefined ? undefined : (settings?.valueOf(c.field, value) ?? valueLabel(value, c))))
    const isLabelled = (before !== undefined) === (c.before !== undefined) && (after !== undefined) === (c.after !== undefined)
    return { key: c.field + (c.currency ?? ''), name: settings?.labelOf(c.field) ?? label(c.field), isSaid: isLabelled, before, after, whole: c.currency ? 'nowrap' : undefined }
  })
  const named = lines.filter((l) => l.name && (l.isSaid || entry.event.endsWith('.updated')))
  return (
    <ul className="changes">
      {named.map((l) => (
        <li key={l.key}>
          {l.name}{!l.isSaid && ` ${t.auditDeeds.updated}`}
          {l.isSaid && l.before !== undefined && <> <del className={l.whole}>{l.before}</del></>}{l.isSaid && l.after !== undefined && <> <ins className={l.whole}>{l.after}</ins></>}
        </li>
      ))}
      {named.length < lines.length && <li>{t.auditFurther}</li>}
      {entry.event === 'staff_member.updated' && entry.changes.length === 0 && <li>{t.auditAccess}</li>}
    </ul>
  )
}

/** Describes an audit event, followed by the name of its subject if children are given. */
export function EventLabel({ entry: { event, by, resource_name: resourceName }, children }: { entry: AuditEntry; children?: ReactNode }) {
  const { t } = useText()
  const [area = '', action = ''] = event.split('.')
  const did = event === 'staff_session.deleted' && by !== resourceName ? t.auditDeeds['staff_session.ended'] : (t.auditDeeds[event] ?? t.auditDeeds[action])
  const label = t.auditHappened(t.auditAreas[area] ?? t.auditOthers[area] ?? t.auditOther, did ?? t.auditDeeds.updated ?? '')
  return children ? <>{label} {children}</> : label.replace(/\s*:$/, '.')
}
