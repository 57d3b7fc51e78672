import { Button, Modal, NativeSelect, Radio } from '@mantine/core'
import { useIsFetching, useMutation, useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState, type FormEvent } from 'react'
import * as branches from '../../api/branches'
import * as campaigns from '../../api/campaigns'
import { isVersionConflict, type Campaign } from '../../api/client'
import type { components } from '../../api/schema'
import { MultiSelect } from '../../dropdowns'
import { useFormat } from '../../format'
import { MoneyInput } from '../../money-input'
import { Failed, Note, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useCountsSince, useWasUsed } from '../offers/counts-since'
import { versionOf, ReloadedNotice } from '../offers/reloaded'
import { Outdates } from '../approvals/outdates'
import { isMoneyLimit, maximumOf, webShop } from './limit-scope'
import { useLowBudgets } from './low-budget'

type Limit = components['schemas']['CampaignLimit']
type Period = NonNullable<Limit['period']> | ''

/** A campaign's stores and their budget usage. Hidden without stores. sought scrolls here on load. */
export function InBranches({ campaign: c, sought }: { campaign: Campaign; sought: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const [edits, setEdits] = useState(false)
  const all = useQuery(branches.all)
  const since = useCountsSince(c)
  const hasBudgets = c.limits?.some((l) => l.scope === 'per_branch') ?? false
  const budgets = useQuery({ ...branches.budgets(c.id), enabled: hasBudgets, staleTime: 0 })
  const tight = useLowBudgets([c]).all[0]?.places ?? []
  const top = useOpensHere(sought && budgets.isFetchedAfterMount)
  if (!all.data?.length) return all.error && <Failed error={all.error} again={() => void all.refetch()} />
  const taken = (l: components['schemas']['LimitUsage']) => {
    const shown = isMoneyLimit(l) ? (n: number) => f.money(n, l.gift_amount ? c.voucher?.gift?.currency : undefined) : f.count
    return `${t.br.usedOf(shown(l.used + l.locked), shown(maximumOf(l)))} ${l.period ? t.o.periods[l.period] : ''}`
  }
  return (
    <Section title={t.branches}>
      <p className="pad opens-here" ref={top} tabIndex={-1}>{c.branch_ids?.length ? `${t.br.onlyIn}: ${all.data.filter((b) => c.branch_ids?.includes(b.id)).map((b) => b.name).join(', ')}` : t.br.everywhere}</p>
      {budgets.error && <Failed error={budgets.error} again={() => void budgets.refetch()} />}
      {hasBudgets && (
        <dl className="sums wrap">
          {budgets.data?.data.map((b) => <div key={b.branch_id ?? ''}><dt>{b.branch ?? t.br.webShop}</dt><dd>{b.limits.map(taken).join(' · ') || t.br.noBudget}{tight.map((one) => one.id === b.branch_id && <span key={one.name} className="sub urgent">{one.left}</span>)}{[...new Set(b.limits.map((l) => since(l, b.branch_id || webShop)))].map((said) => said && <span key={said} className="sub">{said}</span>)}</dd></div>)}
        </dl>
      )}
      {may('offers', 'change') && <Button variant="default" aria-label={t.br.changeIt(t.branches)} onClick={() => setEdits(true)}>{t.br.change}</Button>}
      {edits && <Edit campaign={c} taken={budgets.data?.data ?? []} all={all.data} close={() => setEdits(false)} />}
    </Section>
  )
}

/** Scrolls to an element once, after the content above it has loaded. */
function useOpensHere(sought: boolean) {
  const at = useRef<HTMLParagraphElement>(null)
  const done = useRef(false)
  const ready = useIsFetching() === 0 && sought
  useEffect(() => {
    if (!ready || done.current || !at.current) return
    done.current = true
    at.current.focus({ preventScroll: true })
    at.current.scrollIntoView()
  }, [ready])
  return at
}

type BranchUsage = { branch_id?: string; branch?: string; limits: components['schemas']['LimitUsage'][] }

/** Optional budgets that are always shown: the per-store default and the online shop. */
const always = ['', webShop]

/**
 * If every store has a budget and the online shop has none, the most common (then smallest) becomes
 * the default.
 */
function asTyped(stored: Record<string, number>, all: branches.Branch[]): Record<string, number> {
  if (always.some((id) => id in stored) || !all.every((b) => b.id in stored)) return stored
  const sums = Object.values(stored)
  const often = (sum: number) => sums.filter((one) => one === sum).length
  const [each = 0] = sums.toSorted((a, b) => often(b) - often(a) || a - b)
  return { '': each, ...Object.fromEntries(Object.entries(stored).filter(([, sum]) => sum !== each)) }
}

/** Edits monetary budgets for one period, preserving other limits. */
function Edit({ campaign, taken, all, close }: { campaign: Campaign; taken: BranchUsage[]; all: branches.Branch[]; close: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const [c, setC] = useState(campaign) // the version whose other limits are resubmitted
  const [anew, setAnew] = useState(false)
  const used = useWasUsed(c)
  const measure = c.voucher?.gift ? 'gift_amount' : 'discount_amount'
  const currency = c.voucher?.gift?.currency
  const first = c.limits?.find((l) => l.scope === 'per_branch' && l[measure])
  const isAsked = (l: Limit) => l.scope === 'per_branch' && l[measure] !== undefined && l.period === first?.period
  const [some, setSome] = useState(Boolean(c.branch_ids?.length))
  const [ids, setIds] = useState(c.branch_ids ?? [])
  const [period, setPeriod] = useState<Period>(first?.period ?? '')
  const stored = Object.fromEntries((c.limits ?? []).filter(isAsked).map((l) => [l.branch_id ?? '', l[measure] ?? 0]))
  const [typed, setTyped] = useState<Record<string, string>>({ '': '', [webShop]: '', ...Object.fromEntries(Object.entries(some ? stored : asTyped(stored, all)).map(([id, sum]) => [id, f.typed(sum, currency)])) })
  const [tried, setTried] = useState(false)
  const reload = async (): Promise<void> => {
    setC(await campaigns.read(c.id))
    setAnew(true)
    save.reset()
  }
  const save = useMutation({ ...campaigns.save(c.id), onSuccess: close, onError: (e) => isVersionConflict(e) && reload() })
  const choices = all.map((b) => ({ value: b.id, label: b.name }))
  const wrong = (id: string) => !(some && id === webShop) && (!always.includes(id) || typed[id]?.trim() !== '') && !f.amount(typed[id] ?? '', currency)
  const each = f.amount(typed[''] ?? '', currency)
  // A shared default also limits the online shop. To exempt it, each store gets its own limit.
  const [shop, setShop] = useState(typed[''] && !typed[webShop] && !some ? (stored[''] ? 'same' : 'none') : '')
  const asksShop = !some && Boolean(each) && !typed[webShop]?.trim()
  const sums = asksShop && shop === 'none' ? { ...Object.fromEntries(all.map((b) => [b.id, typed[''] ?? ''])), ...typed, '': '' } : typed
  const submit = (e: FormEvent) => {
    e.preventDefault()
    setTried(true)
    if ((some && ids.length === 0) || (asksShop && !shop) || Object.keys(typed).some(wrong)) return
    const own = Object.entries(sums).filter(([id, sum]) => sum.trim() && !(some && id === webShop)).map(([id, sum]): Limit => ({ scope: 'per_branch', [measure]: f.amount(sum, currency), ...(period && { period }), ...(id && { branch_id: id }) }))
    save.mutate({ branch_ids: some ? ids : null, limits: [...(c.limits ?? []).filter((l) => !isAsked(l)), ...own], ...versionOf(c) })
  }
  const budget = (id: string, label: string, help?: string) => (
    <MoneyInput key={id} label={label} description={help} value={typed[id]} onText={(text) => setTyped({ ...typed, [id]: text })}
      error={tried && wrong(id) && f.notMoney(typed[id] ?? '', t.desk.sumUnclear, t.otherMoney, currency)} />
  )
  const own = Object.keys(typed).filter((id) => !always.includes(id))
  const spent = taken.filter((b) => b.branch_id || sums === typed).filter((b) => !some || ids.includes(b.branch_id ?? '')).flatMap((b) => {
    const given = b.limits.find((l) => l[measure] !== undefined && (l.period ?? '') === period)?.used ?? 0
    return (f.amount(typed[b.branch_id || webShop] ?? '', currency) || each || Infinity) <= given ? [t.br.spentThere(b.branch ?? t.br.webShop, f.money(given, currency))] : []
  })
  return (
    <Modal opened onClose={close} centered title={t.branches} closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form" onSubmit={submit}>
        {spent.length > 0 && <Note tone="warn"><b>{spent.join(' ')}</b></Note>}
        <Radio.Group label={t.br.holds} value={some ? 'some' : 'all'} onChange={(value) => setSome(value === 'some')}>
          <Radio mt={8} value="all" label={t.br.everywhere} />
          <Radio mt={8} value="some" label={t.br.onlyIn} />
        </Radio.Group>
        {some && <MultiSelect label={t.branches} searchable data={choices} value={ids} onChange={setIds} error={tried && ids.length === 0 && t.br.pickOne} nothingFoundMessage={t.nothingFound} />}
        {c.voucher?.type !== 'LOYALTY_CARD' && (
          <>
            {budget('', t.br.budgets, t.br.budgetHelp)}
            {Boolean(each) && own.length > 0 && <Note>{t.br.keepOwn(all.filter((b) => own.includes(b.id)).map((b) => b.name).join(', '))}</Note>}
            {!some && budget(webShop, t.br.ofWebShop, t.br.webShopIs)}
            {asksShop && <OnlineLimits each={f.money(each, currency)} value={shop} onChange={setShop} lacks={tried && !shop} />}
            <NativeSelect label={t.br.period} data={Object.entries(t.br.periods).map(([value, label]) => ({ value, label }))} value={period} onChange={(e) => setPeriod(e.currentTarget.value as Period)} />
            <MultiSelect label={t.br.own} searchable data={choices} value={own} onChange={(now) => setTyped(Object.fromEntries([...always, ...now].map((id) => [id, typed[id] ?? ''])))} nothingFoundMessage={t.nothingFound} />
            {own.map((id) => budget(id, t.br.ownOf(all.find((b) => b.id === id)?.name ?? id)))}
            {used && <Note>{t.going.branchesCount}</Note>}
          </>
        )}
        {anew && !save.error && <ReloadedNotice campaign={c} />}
        <Outdates key={c.updated_at} campaigns={[c.id]} error={save.error} />
        {save.error && <Failed error={save.error} readAnew={reload} />}
        <div className="acts end"><Button variant="default" onClick={close}>{t.cancel}</Button><Button type="submit" loading={save.isPending}>{t.save}</Button></div>
      </form>
    </Modal>
  )
}

function OnlineLimits({ each, value, onChange, lacks }: { each: string; value: string; onChange: (value: string) => void; lacks: boolean }) {
  const { t } = useText()
  return (
    <Radio.Group label={t.br.webShopWithout} value={value} onChange={onChange} error={lacks && t.br.webShopChoose}>
      <Radio mt={8} value="same" label={t.br.webShopAsEach(each)} aria-invalid={lacks} />
      <Radio my={8} value="none" label={t.br.webShopFree} description={t.br.webShopFreeHelp} />
    </Radio.Group>
  )
}
