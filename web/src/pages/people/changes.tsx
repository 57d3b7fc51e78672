import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import * as branches from '../../api/branches'
import * as campaigns from '../../api/campaigns'
import type { AuditEntry } from '../../api/client'
import { useColleague } from '../../colleague'
import { useFormat } from '../../format'
import { useMay } from '../../session'
import { useText } from '../../text'

type Change = AuditEntry['changes'][number]

/** Fields whose values are words of the API, and nobody's own. */
const isWord = (field: string) => /(type|effect|quantity|evaluation|defaults|idempotency_source|object|channel|gift_cards|_rule)$/.test(field)

/** What the wizard notes at a draft, and what the server notes for itself. */
const isNote = ({ field }: Change, event: string) =>
  /^metadata\.draft\.|\.(logic|evaluation|related_object_parent\.(id|object))$|^assigned_at$/.test(field) || (field === 'key' && !/^(staff_member|branch|till|product|sku)\./.test(event))

/** The name of what an entry is about, unless the server has made it up of ids. */
export const nameIn = ({ resource_name: name = '' }: AuditEntry) => name.split('/').filter((part) => !/^([0-9a-f]{32}|[a-z]+_[0-9a-z]{16})$/.test(part)).join('/')

function CampaignName({ id }: { id: string }) {
  return useQuery({ ...campaigns.one(id), enabled: useMay()('offers') }).data?.name ?? id
}

/** Who has made a change: a colleague by her name, as far as the viewer knows the team. */
export function useWho() {
  const { t } = useText()
  const colleague = useColleague()
  return (a: AuditEntry) => (a.by_type === 'staff' && colleague(a.by)) || a.by || t.auditServer
}

/** What a field is called. */
function useLabel({ event, changes }: AuditEntry) {
  const { t } = useText()
  const places = useQuery({ ...branches.all, enabled: changes.some((c) => c.field.startsWith('limits.per_branch.brn_')) }).data
  const spelled = (word: string) => t.auditFields[word] ?? t.r.operators[word] ?? word.replace('$', '').replaceAll('_', ' ')
  return (field: string) => {
    const words = field.split('.').filter((word) => !/^\d+$/.test(word))
    const [first, scope = '', ...more] = words
    const last = words.at(-1) ?? ''
    if (field === 'key') return spelled(event.startsWith('staff_member.') ? 'email' : 'source_id')
    if (first === 'metadata' && scope) return t.auditNote(words.slice(1).join(' '))
    if (first === 'display_names' && scope) return `${spelled('display_name')} (${scope})`
    if (first === 'definition' && last === 'name') return spelled('condition')
    if (first === 'releases') return spelled(field)
    if (first !== 'limits' || !scope) return spelled(last)
    const branch = more.find((word) => word.startsWith('brn_'))
    const whose = branch ? t.rq.inBranch(places?.find((b) => b.id === branch)?.name ?? '…') : (t.rq.scopes as Record<string, string>)[scope]
    return [spelled(`limit.${last}`), whose, ...more.map((word) => (t.o.periods as Record<string, string>)[word])].filter(Boolean).join(' ')
  }
}

/** What stood in each field before, and what stands there after. */
export function Changes({ entry }: { entry: AuditEntry }) {
  const { t } = useText()
  const f = useFormat()
  const may = useMay()
  const label = useLabel(entry)
  const said = (value: unknown, { field, currency }: Change) => {
    const text = String(value)
    if (/(^|\.)campaign$/.test(field)) return <CampaignName id={text} />
    if (field === 'holder_id' && may('customers')) return <Link to="/customers/$id" params={{ id: text }}>{t.auditCustomer}</Link>
    if (field === 'role') return (t.roles as Record<string, string>)[text] ?? t.keyRoles[text] ?? text
    if (field === 'status' && entry.event.startsWith('request.')) return (t.rq.states as Record<string, string>)[text] ?? text
    if (field === 'evaluation') return t.auditValues[`evaluation.${text}`] ?? text
    if (typeof value === 'number') return currency ? f.money(value, currency) : f.count(value)
    if (typeof value === 'boolean') return value ? t.auditYes : t.auditNo
    if (/^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(text)) return f.time(text)
    return (isWord(field) ? t.auditValues[text] : field.startsWith('definition.') ? t.r.subjects[text] : undefined) ?? text
  }
  return (
    <ul className="changes">
      {entry.changes.filter((c) => !isNote(c, entry.event)).map((c) => (
        <li key={c.field + (c.currency ?? '')}>{label(c.field)}{c.before !== undefined && <> <del>{said(c.before, c)}</del></>}{c.after !== undefined && <> <ins>{said(c.after, c)}</ins></>}</li>
      ))}
    </ul>
  )
}

/** An event of the audit log in words. One of a later version is spelled out. */
export function Happened({ event }: { event: string }) {
  const { t } = useText()
  const [area = '', deed = ''] = event.split('.')
  return t.auditHappened(t.auditAreas[area] ?? t.auditOthers[area] ?? area.replaceAll('_', ' '), t.auditDeeds[event] ?? t.auditDeeds[deed] ?? deed.replaceAll('_', ' '))
}
