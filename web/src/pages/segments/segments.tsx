import { Button, Modal, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import type { components } from '../../api/schema'
import * as segments from '../../api/segments'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { List } from '../../list'
import { EmptyState, Failed } from '../../parts'
import { Search } from '../../search'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { criterionNames, criteria, filterOf, partsOf, type Criterion } from './filter'

type Segment = components['schemas']['Segment']

export function Segments() {
  const { t } = useText()
  const may = usePermission()
  const [adds, setAdds] = useState(false)
  const { tab, q, cursor } = useSearch({ from: '/in/products' })
  const navigate = useNavigate({ from: '/products' })
  const setCursor = (next: string) => void navigate({ search: { tab, q, cursor: next } })
  const list = useQuery(segments.page(q, cursor))
  const empty = q ? <EmptyState title={t.nothingFound} /> : <EmptyState title={t.g.noSegments}><p>{t.g.noSegmentsHelp}</p></EmptyState>
  return (
    <>
      <div className="filters">
        <Search value={q} label={t.lists.searchSegments} onSearch={(next) => void navigate({ search: { tab, q: next, cursor: '' } })} />
        {may('offers', 'change') && <div className="acts"><Button variant="default" onClick={() => setAdds(true)}>{t.g.addSegment}</Button></div>}
      </div>
      <p className="dim small">{t.g.again}</p>
      <List query={list} items={list.data?.data} empty={empty} paging={{ cursor, go: setCursor }}>
        <ul className="life">{list.data?.data.map((s) => <SegmentRow key={s.id} segment={s} />)}</ul>
      </List>
      {adds && <Add close={() => setAdds(false)} />}
    </>
  )
}

function SegmentRow({ segment: s }: { segment: Segment }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const labels = partsOf(s.filter).map((p) => (p.ask ? `${t.g.conditions[p.ask]}: ${criteria[p.ask][2] === 'money' ? f.money(Number(p.text)) : p.text}` : p.text)).join('; ')
  return (
    <li>
      <div className="grow">{s.name}<span className="sub">{s.type === 'static' ? t.g.customersIn(s.customers_count ?? 0) : labels}</span></div>
      {may('offers', 'change') && <ActionButton label={t.remove} danger question={t.g.removeSegment(s.name)} change={segments.remove(s.id)} />}
    </li>
  )
}

function Add({ close }: { close: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const [name, setName] = useState('')
  const [typed, setTyped] = useState<Partial<Record<Criterion, string>>>({})
  const [wrong, setWrong] = useState<Criterion[]>([])
  const [none, setNone] = useState(false)
  const save = useMutation({ ...segments.create, onSuccess: close })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    const found = filterOf(typed, f.amount)
    const empty = Object.keys(found.filter).length === 0
    setWrong(found.wrong)
    setNone(empty && found.wrong.length === 0)
    if (!empty && found.wrong.length === 0) save.mutate({ name: name.trim(), filter: found.filter })
  }
  return (
    <Modal opened onClose={close} centered title={t.g.addSegment} closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form" onSubmit={submit}>
        <TextInput label={t.name} value={name} onChange={(e) => setName(e.currentTarget.value)} maxLength={255} required data-autofocus />
        <p><b>{t.g.who}</b><span className="sub">{t.g.allOf}</span></p>
        {criterionNames.map((criterion) => (
          <TextInput key={criterion} label={t.g.conditions[criterion]} value={typed[criterion] ?? ''} error={wrong.includes(criterion) && (criteria[criterion][2] === 'money' ? f.notMoney(typed[criterion] ?? '', t.g.badValue, t.otherMoney) : t.g.badValue)} onChange={(e) => setTyped({ ...typed, [criterion]: e.currentTarget.value })}
            {...(criteria[criterion][2] === 'money' && { rightSection: <span className="unit">{f.currency}</span>, rightSectionWidth: 48 })} />
        ))}
        {none && <p role="alert" className="state bad">{t.g.needsLine}</p>}
        {save.error && <Failed error={save.error} />}
        <div className="acts end"><Button type="submit" loading={save.isPending}>{t.save}</Button></div>
      </form>
    </Modal>
  )
}
