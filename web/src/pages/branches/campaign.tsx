import { Button, Modal, NativeSelect, Radio } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import * as branches from '../../api/branches'
import * as campaigns from '../../api/campaigns'
import type { Campaign } from '../../api/client'
import type { components } from '../../api/schema'
import { MultiSelect } from '../../dropdowns'
import { useFormat } from '../../format'
import { MoneyInput } from '../../money-input'
import { Failed, Note, Section } from '../../parts'
import { useMay } from '../../session'
import { useText } from '../../text'
import { useCountsSince, useWasUsed } from '../offers/counts-since'
import { mostOf, webShop } from './places-of'

type Limit = components['schemas']['CampaignLimit']
type Period = NonNullable<Limit['period']> | ''

/** Where the codes of a campaign hold, and what each branch has taken of its budget. A shop without branches sees nothing of it. */
export function InBranches({ campaign: c }: { campaign: Campaign }) {
  const { t } = useText()
  const f = useFormat()
  const may = useMay()
  const [edits, setEdits] = useState(false)
  const all = useQuery(branches.all)
  const since = useCountsSince(c)
  const hasBudgets = c.limits?.some((l) => l.scope === 'per_branch') ?? false
  const budgets = useQuery({ ...branches.budgets(c.id), enabled: hasBudgets })
  if (!all.data?.length) return all.error && <Failed error={all.error} again={() => void all.refetch()} />
  const taken = (l: components['schemas']['LimitUsage']) => {
    const shown = l.redemptions === undefined ? (n: number) => f.money(n, l.gift_amount ? c.voucher?.gift?.currency : undefined) : f.count
    return `${t.br.usedOf(shown(l.used + l.locked), shown(mostOf(l)))} ${l.period ? t.o.periods[l.period] : ''}`
  }
  return (
    <Section title={t.branches}>
      <p className="pad">{c.branch_ids?.length ? `${t.br.onlyIn}: ${all.data.filter((b) => c.branch_ids?.includes(b.id)).map((b) => b.name).join(', ')}` : t.br.everywhere}</p>
      {budgets.error && <Failed error={budgets.error} again={() => void budgets.refetch()} />}
      {hasBudgets && (
        <dl className="sums wrap">
          {budgets.data?.data.map((b) => <div key={b.branch_id ?? ''}><dt>{b.branch ?? t.br.webShop}</dt><dd>{b.limits.map(taken).join(' · ') || t.br.noBudget}{[...new Set(b.limits.map((l) => since(l, b.branch_id || webShop)))].map((said) => said && <span key={said} className="sub">{said}</span>)}</dd></div>)}
        </dl>
      )}
      {may('offers', 'change') && <Button variant="default" aria-label={t.br.changeIt(t.branches)} onClick={() => setEdits(true)}>{t.br.change}</Button>}
      {edits && <Edit campaign={c} all={all.data} close={() => setEdits(false)} />}
    </Section>
  )
}

/** The budgets that the form always asks for, and that may stay empty: that of each branch, and that of the web shop. */
const always = ['', webShop]

/** The form has the budgets in money of one period. Other limits stay as they are. */
function Edit({ campaign: c, all, close }: { campaign: Campaign; all: branches.Branch[]; close: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const used = useWasUsed(c)
  const measure = c.voucher?.gift ? 'gift_amount' : 'discount_amount'
  const currency = c.voucher?.gift?.currency
  const first = c.limits?.find((l) => l.scope === 'per_branch' && l[measure])
  const isAsked = (l: Limit) => l.scope === 'per_branch' && l[measure] !== undefined && l.period === first?.period
  const [some, setSome] = useState(Boolean(c.branch_ids?.length))
  const [ids, setIds] = useState(c.branch_ids ?? [])
  const [period, setPeriod] = useState<Period>(first?.period ?? '')
  const [typed, setTyped] = useState<Record<string, string>>({ '': '', [webShop]: '', ...Object.fromEntries((c.limits ?? []).filter(isAsked).map((l) => [l.branch_id ?? '', f.typed(l[measure] ?? 0, currency)])) })
  const [tried, setTried] = useState(false)
  const save = useMutation({ ...campaigns.save(c.id), onSuccess: close })
  const choices = all.map((b) => ({ value: b.id, label: b.name }))
  const wrong = (id: string) => !(some && id === webShop) && (!always.includes(id) || typed[id]?.trim() !== '') && !f.amount(typed[id] ?? '', currency)
  const submit = (e: FormEvent) => {
    e.preventDefault()
    setTried(true)
    if ((some && ids.length === 0) || Object.keys(typed).some(wrong)) return
    const own = Object.entries(typed).filter(([id, sum]) => sum.trim() && !(some && id === webShop)).map(([id, sum]): Limit => ({ scope: 'per_branch', [measure]: f.amount(sum, currency), ...(period && { period }), ...(id && { branch_id: id }) }))
    save.mutate({ branch_ids: some ? ids : null, limits: [...(c.limits ?? []).filter((l) => !isAsked(l)), ...own] })
  }
  const budget = (id: string, label: string, help?: string) => (
    <MoneyInput key={id} label={label} description={help} value={typed[id]} onText={(text) => setTyped({ ...typed, [id]: text })}
      error={tried && wrong(id) && f.notMoney(typed[id] ?? '', t.desk.sumUnclear, t.otherMoney, currency)} />
  )
  const own = Object.keys(typed).filter((id) => !always.includes(id))
  const each = f.amount(typed[''] ?? '', currency)
  return (
    <Modal opened onClose={close} centered title={t.branches} closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form" onSubmit={submit}>
        <Radio.Group label={t.br.holds} value={some ? 'some' : 'all'} onChange={(value) => setSome(value === 'some')}>
          <Radio mt={8} value="all" label={t.br.everywhere} />
          <Radio mt={8} value="some" label={t.br.onlyIn} />
        </Radio.Group>
        {some && <MultiSelect label={t.branches} searchable data={choices} value={ids} onChange={setIds} error={tried && ids.length === 0 && t.br.pickOne} nothingFoundMessage={t.nothingFound} />}
        {c.voucher?.type !== 'LOYALTY_CARD' && (
          <>
            {budget('', t.br.budgets, t.br.budgetHelp)}
            {!some && budget(webShop, t.br.ofWebShop, each ? t.br.webShopAsEach(f.money(each, currency)) : t.br.webShopFree)}
            <NativeSelect label={t.br.period} data={Object.entries(t.br.periods).map(([value, label]) => ({ value, label }))} value={period} onChange={(e) => setPeriod(e.currentTarget.value as Period)} />
            <MultiSelect label={t.br.own} searchable data={choices} value={own} onChange={(now) => setTyped(Object.fromEntries([...always, ...now].map((id) => [id, typed[id] ?? ''])))} nothingFoundMessage={t.nothingFound} />
            {own.map((id) => budget(id, t.br.ownOf(all.find((b) => b.id === id)?.name ?? id)))}
            {used && <Note>{t.going.branchesCount}</Note>}
          </>
        )}
        {save.error && <Failed error={save.error} />}
        <div className="acts end"><Button variant="default" onClick={close}>{t.cancel}</Button><Button type="submit" loading={save.isPending}>{t.save}</Button></div>
      </form>
    </Modal>
  )
}
