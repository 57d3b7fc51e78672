import { Button, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useParams } from '@tanstack/react-router'
import { useState } from 'react'
import * as approvals from '../../api/approvals'
import * as campaigns from '../../api/campaigns'
import { useLookup } from '../../api/lookup'
import { quiet } from '../../api/mutation'
import { isVersionConflict } from '../../api/client'
import * as promotions from '../../api/promotions'
import * as rules from '../../api/rules'
import { LeaveGuard } from '../../leave-guard'
import { ActionButton } from '../../confirm'
import { Conflict } from '../../conflict'
import { useFormat } from '../../format'
import { List } from '../../list'
import { Failed, Note, PageHead, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { PromotionName } from '../promotions/promotion-name'
import { versionOf } from '../offers/reloaded'
import { Outdates, useOutdates } from '../approvals/outdates'
import { rulesOf as assignedRules } from '../offers/terms'
import { messageOf, rawOf, rulesOf, type Line, type Message } from './conditions'
import { emptyLine, useDraft, type Draft, type Stored } from './draft'
import { LineFields } from './line'
import { useLineSentence } from './sentence'
import './rules.css'

/** Creates or edits a rule. */
export function Rule() {
  const { id } = useParams({ from: '/in/rules/$id' })
  const rule = useQuery({ ...rules.one(id), enabled: id !== 'new' })
  return (
    <>
      {rule.error && <Failed error={rule.error} again={() => void rule.refetch()} />}
      {(id === 'new' || rule.data) && <Edit key={id} rule={rule.data} readAnew={rule.refetch} />}
    </>
  )
}

function Edit({ rule, readAnew }: { rule: Stored | undefined; readAnew: () => Promise<unknown> }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const navigate = useNavigate()
  const sentence = useLineSentence()
  const { draft, draftOf, was, theirs, ...edit } = useDraft(rule)
  const { name, lines = [], said } = draft
  const [wrong, setWrong] = useState<number>()
  const make = useMutation({ ...rules.create, onSuccess: (now) => navigate({ to: '/rules/$id', params: { id: now.id } }) })
  const put = useMutation({ ...quiet(rules.save(rule?.id ?? '')), onError: (e) => isVersionConflict(e) && readAnew() }) // a note announces it
  const save = rule ? put : make
  const fixed = !draft.lines || !may('offers', 'change')
  const saveOver = (copy: Stored | undefined) => {
    const read = rulesOf(lines, f.amount)
    setWrong('wrong' in read ? read.wrong : undefined)
    if (!('rules' in read) || lines.length === 0 || !name.trim()) return
    const error = said.message || Object.keys(said.messages ?? {}).length > 0 ? said : undefined
    if (copy) put.mutate({ name: name.trim(), rules: read.rules, error: error ?? null, ...versionOf(copy) }, { onSuccess: (now) => edit.saved(draft, now) })
    else make.mutate({ name: name.trim(), rules: read.rules, ...(error && { error }) })
  }
  const set = (changes: Partial<Draft>) => {
    edit.set(changes)
    setWrong(undefined)
    if (!save.isPending) save.reset()
  }
  const change = (next: Line[]) => set({ lines: next })
  const conflict = !put.isPending && theirs // a refetch can return the user's own edit before the save resolves
  return (
    <>
      <PageHead crumb={<Link to="/rules" search={{ q: '', page: 1 }}>{t.rules}</Link>} title={rule ? rule.name || rule.id : t.r.add} lead={rule && rule.assignments_count > 0 && t.r.touches(rule.assignments_count)}>
        {rule && may('offers', 'change') && rule.assignments_count === 0 && (
          <ActionButton label={t.remove} danger question={t.r.removeSure(rule.name || rule.id)} change={rules.remove(rule.id)}
            then={() => navigate({ to: '/rules', search: { q: '', page: 1 }, ignoreBlocker: true })} />
        )}
      </PageHead>
      {save.isIdle && JSON.stringify(draft) !== JSON.stringify(draftOf(was)) && <LeaveGuard />}
      <div className="cols">
        {fixed ? <Fixed rule={rule} lines={draft.lines} /> : (
          <form noValidate onSubmit={(e) => { e.preventDefault(); saveOver(was) }} className="rule-form">
            <TextInput label={t.r.name} description={t.r.nameHelp} value={name} maxLength={255} onChange={(e) => set({ name: e.currentTarget.value })} />
            <fieldset>
              <legend>{t.r.allOf}</legend>
              <ul>{lines.map((line, i) => <LineFields key={i} line={line} at={i} wrong={wrong === i} change={(next) => change(lines.with(i, next))} remove={() => change(lines.toSpliced(i, 1))} />)}</ul>
              {lines.length === 0 && <p className="dim pad">{t.r.noLines}</p>}
              <Button variant="default" onClick={() => change([...lines, emptyLine])}>{t.r.addLine}</Button>
            </fieldset>
            <DeclineMessage said={said} change={(next) => set({ said: next })} />
            {rule && <OutdatesOfRule id={rule.id} error={save.error} />}
            {save.error && !(conflict && isVersionConflict(save.error)) && <Failed error={save.error} />}
            {conflict && <Note tone="warn"><b>{t.r.changedMeanwhile}.</b> {t.r.typedKept}</Note>}
            {save.isSuccess && <Note tone="ok">{t.r.saved}</Note>}
            <div><Button type="submit" loading={save.isPending} disabled={lines.length === 0 || !name.trim()}>{t.save}</Button></div>
          </form>
        )}
        <div>
          {conflict && (
            <Conflict title={t.r.changedMeanwhile} at={conflict.updated_at} theirs={<Version rule={conflict} draft={draftOf(conflict)} />} mine={<Version draft={draft} />}
              onTheirs={() => { edit.drop(); setWrong(undefined); put.reset() }} onMine={() => saveOver(conflict)} />
          )}
          <Section title={t.r.understood}><p className="pad">{fixed ? <Raw rule={rule} lines={draft.lines} /> : lines.length > 0 ? `${sentence(lines)}.` : t.r.everybody}</p></Section>
          {rule && rule.applicable_to.included.length + rule.applicable_to.excluded.length > 0 && <Note>{t.r.forItems}</Note>}
          {rule && may('try') && may('redemptions') && <TryIt id={rule.id} lines={fixed ? undefined : lines} />}
          {rule && <Assignments id={rule.id} />}
        </div>
      </div>
    </>
  )
}

/** The decline message in the default language and German. */
function DeclineMessage({ said, change }: { said: Message; change: (next: Message) => void }) {
  const { t, locale } = useText()
  const language = new Intl.DisplayNames(locale, { type: 'language' })
  const others = [...new Set(['de', ...Object.keys(said.messages ?? {})])]
  const set = (tag: string, text: string) => {
    const { [tag]: _, ...messages } = said.messages ?? {}
    const now = text ? { ...messages, [tag]: text } : messages
    const { messages: __, ...rest } = said
    change(Object.keys(now).length > 0 ? { ...rest, messages: now } : rest)
  }
  return (
    <>
      <TextInput label={t.r.message} description={t.r.messageHelp} value={said.message ?? ''} onChange={(e) => change({ ...said, message: e.currentTarget.value })} />
      {others.map((tag) => <TextInput key={tag} label={t.r.messageFor(language.of(tag) ?? tag)} value={said.messages?.[tag] ?? ''} onChange={(e) => set(tag, e.currentTarget.value)} />)}
    </>
  )
}

/** Summarizes a rule's editable fields. */
function Version({ rule, draft: { name, lines, said } }: { rule?: Stored; draft: Draft }) {
  const messages = [said.message, ...Object.values(said.messages ?? {})].filter(Boolean)
  return <><b>{name}</b>: <Raw rule={rule} lines={lines} />{messages.map((text, i) => <span key={i} className="sub">{text}</span>)}</>
}

function Fixed({ rule, lines }: { rule: Stored | undefined; lines: Line[] | undefined }) {
  const { t } = useText()
  const message = rule && messageOf(rule).message
  return <div>{rule && !lines && <Note>{t.r.byAPI}</Note>}{message && <dl className="sums wrap"><div><dt>{t.r.message}</dt><dd>{message}</dd></div></dl>}</div>
}

function Raw({ rule, lines }: { rule: Stored | undefined; lines: Line[] | undefined }) {
  const { t } = useText()
  const sentence = useLineSentence()
  if (lines) return `${sentence(lines)}.`
  const raw = rawOf(rule?.rules ?? {})
  return <>{raw.lines.map((l) => <span key={l.key} className="raw"><b>{l.key}</b> {l.text}</span>)}{raw.logic && <span className="sub">{t.r.joined(raw.logic)}</span>}</>
}

/** Tests the current lines, saved or not, against recent redemptions. */
function TryIt({ id, lines }: { id: string; lines: Line[] | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const read = lines && rulesOf(lines, f.amount)
  const test = useMutation(rules.test(id))
  return (
    <Section title={t.r.tryIt}>
      <div className="pad"><Button variant="default" loading={test.isPending} disabled={Boolean(read && 'wrong' in read)} onClick={() => test.mutate(read && 'rules' in read ? read.rules : undefined)}>{t.r.runTest}</Button></div>
      {test.error && <Failed error={test.error} />}
      {test.data && <p role="status">{test.data.total ? t.r.tried(f.count(test.data.passed), f.count(test.data.total)) : t.r.triedNone}</p>}
    </Section>
  )
}

/** Editing a rule also changes the campaigns that use it. */
function OutdatesOfRule({ id, error }: { id: string; error: unknown }) {
  const outdates = useOutdates()
  const lookUp = useLookup(campaigns.one)
  const requests = useQuery(approvals.all).data?.data ?? []

  const awaitingApproval = [...new Set(requests.flatMap((r) => (r.about.type === 'campaign' && r.about.id) || []))].filter((campaign) => outdates(campaign))
  const affected = awaitingApproval.flatMap((campaign) => lookUp(campaign).data ?? []).filter((campaign) => assignedRules(campaign).includes(id))

  return <Outdates campaigns={affected.map((campaign) => campaign.id)} error={error} />
}

/** The campaigns, codes and promotion tiers that use a rule. */
function Assignments({ id }: { id: string }) {
  const { t } = useText()
  const [cursor, setCursor] = useState('')
  const list = useQuery(rules.assignments(id, cursor))
  return (
    <Section title={t.r.followers} aside={list.data && t.r.follow(list.data.total)}>
      <List query={list} items={list.data?.data} empty={<p className="dim pad">{t.r.nobody}</p>} paging={{ cursor, go: setCursor }}>
        <ul className="life">{list.data?.data.map((a) => <li key={a.id}><Assignment type={a.related_object_type} id={a.related_object_id} /></li>)}</ul>
      </List>
    </Section>
  )
}

function Assignment({ type, id }: { type: string; id: string }) {
  const { t } = useText()
  const may = usePermission()
  const campaign = useQuery({ ...campaigns.one(id), enabled: type === 'campaign' })
  const tier = useQuery({ ...promotions.tier(id), enabled: type === 'promotion_tier' })
  if (type === 'voucher') return may('code') ? <Link to="/codes/$id" params={{ id }}>{t.code} <span className="mono">#{id.slice(-4)}</span></Link> : <>{t.code}</>
  const to = type === 'campaign' ? id : tier.data?.campaign_id
  const name = campaign.data?.name ?? (tier.data ? <PromotionName tier={tier.data} /> : id)
  return to ? <Link to="/campaigns/$id" params={{ id: to }} search={{ tab: 'overview', range: '30d', as: 'chart', cursor: '' }}>{name}</Link> : <>{name}</>
}
