import { Button, Modal, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import { useChoices } from '../../api/choices'
import * as collections from '../../api/collections'
import * as products from '../../api/products'
import type { components } from '../../api/schema'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { exactTotal, List } from '../../list'
import { EmptyState, Failed } from '../../parts'
import { Picker } from '../../picker'
import { Search } from '../../search'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { EditCollection } from './edit-collection'
import { targetOption, useTargetName } from './targets'

type Collection = components['schemas']['ProductCollection']

export function Collections() {
  const { t } = useText()
  const may = usePermission()
  const [adds, setAdds] = useState(false)
  const { tab, q, cursor } = useSearch({ from: '/in/products' })
  const navigate = useNavigate({ from: '/products' })
  const setCursor = (next: string) => void navigate({ search: { tab, q, cursor: next } })
  const list = useQuery(collections.page(q, cursor))
  const empty = q ? <EmptyState title={t.nothingFound} /> : <EmptyState title={t.g.noCollections}><p>{t.g.noCollectionsHelp}</p></EmptyState>
  return (
    <>
      <div className="filters">
        <Search value={q} label={t.lists.searchCollections} onSearch={(next) => void navigate({ search: { tab, q: next, cursor: '' } })} />
        {may('offers', 'change') && <div className="acts"><Button variant="default" onClick={() => setAdds(true)}>{t.g.addCollection}</Button></div>}
      </div>
      <List query={list} items={list.data?.data} empty={empty} paging={{ cursor, go: setCursor }}>
        <ul className="life">{list.data?.data.map((c) => <CollectionRow key={c.id} collection={c} />)}</ul>
      </List>
      {adds && <NewCollection close={() => setAdds(false)} />}
    </>
  )
}

function CollectionRow({ collection: c }: { collection: Collection }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const [isEditing, setEditing] = useState(false)
  const has = useQuery(products.inCollection(c.id))
  const total = exactTotal(has.data)
  const first = has.data?.data.map((p) => ('name' in p && p.name) || ('sku' in p && p.sku) || p.source_id || p.id).join(', ')
  return (
    <li>
      <div className="grow">{c.name}<span className="sub">{c.type === 'STATIC' ? t.g.chosen : t.g.bySelf}{total !== undefined && ` · ${t.g.hasNow(f.count(total))}`}{first && `: ${first}${has.data?.has_more ? ' …' : ''}`}</span></div>
      {may('offers', 'change') && (
        <div className="acts">
          <Button variant="default" aria-label={`${t.g.editCollection}: ${c.name}`} onClick={() => setEditing(true)}>{t.change}</Button>
          <ActionButton label={t.remove} danger question={t.g.removeCollection(c.name)} change={collections.remove(c.id)} />
        </div>
      )}
      {isEditing && <EditCollection collection={c} close={() => setEditing(false)} />}
    </li>
  )
}

export function NewCollection({ close, made }: { close: () => void; made?: (collection: Collection) => void }) {
  const { t } = useText()
  const [name, setName] = useState('')
  const [picked, setPicked] = useState<string[]>([])
  const [wrong, setWrong] = useState(false)
  const choices = useChoices(products.choices)
  const nameOf = useTargetName()
  const pick = (ids: string[]) => {
    setPicked(ids)
    setWrong(false)
  }
  const save = useMutation({
    ...collections.create,
    onSuccess: (collection) => {
      made?.(collection)
      close()
    },
  })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    e.stopPropagation() // the dialog may be nested in a campaign form
    setWrong(picked.length === 0)
    if (picked.length > 0) save.mutate({ name: name.trim(), products: picked })
  }
  return (
    <Modal opened onClose={close} centered title={t.g.addCollection} closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form" onSubmit={submit}>
        <TextInput label={t.name} value={name} onChange={(e) => setName(e.currentTarget.value)} maxLength={255} required data-autofocus />
        <Picker multiple label={t.g.pick} choices={choices} options={choices.items.map(targetOption)} labelOf={nameOf} value={picked} error={wrong && t.g.needsPick} onChange={pick}
          maxDropdownHeight={200} comboboxProps={{ position: 'top' }} /* below, it would cover Save */ />
        {save.error && <Failed error={save.error} />}
        <div className="acts end"><Button type="submit" loading={save.isPending}>{t.save}</Button></div>
      </form>
    </Modal>
  )
}
