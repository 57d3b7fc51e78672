import { Button, Modal, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import * as collections from '../../api/collections'
import * as products from '../../api/products'
import type { components } from '../../api/schema'
import { ActionButton } from '../../confirm'
import { MultiSelect } from '../../dropdowns'
import { useFormat } from '../../format'
import { EmptyState, Failed } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'

type Collection = components['schemas']['ProductCollection']

export function Collections() {
  const { t } = useText()
  const may = usePermission()
  const [adds, setAdds] = useState(false)
  const list = useQuery(collections.all)
  return (
    <>
      {may('offers', 'change') && <div className="filters"><div className="acts"><Button variant="default" onClick={() => setAdds(true)}>{t.g.addCollection}</Button></div></div>}
      <p className="dim small">{t.g.again}</p>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {list.data?.data.length === 0 && <EmptyState title={t.g.noCollections}><p>{t.g.noCollectionsHelp}</p></EmptyState>}
      <ul className="life">{list.data?.data.map((c) => <CollectionRow key={c.id} collection={c} />)}</ul>
      {adds && <NewCollection close={() => setAdds(false)} />}
    </>
  )
}

function CollectionRow({ collection: c }: { collection: Collection }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const has = useQuery(products.inCollection(c.id))
  const first = has.data?.data.map((p) => ('name' in p && p.name) || p.source_id || p.id).join(', ')
  return (
    <li>
      <div className="grow">{c.name}<span className="sub">{c.type === 'STATIC' ? t.g.chosen : t.g.bySelf}{has.data && ` · ${t.g.hasNow(f.count(has.data.total))}`}{first && `: ${first}${has.data?.has_more ? ' …' : ''}`}</span></div>
      {may('offers', 'change') && <ActionButton label={t.remove} danger question={t.g.removeCollection(c.name)} change={collections.remove(c.id)} />}
    </li>
  )
}

export function NewCollection({ close, made }: { close: () => void; made?: (collection: Collection) => void }) {
  const { t } = useText()
  const [name, setName] = useState('')
  const [picked, setPicked] = useState<Map<string, string>>(new Map())
  const [typed, setTyped] = useState('')
  const [wrong, setWrong] = useState(false)
  const found = useQuery(products.found(typed))
  const names = new Map([...picked, ...(found.data?.products ?? []).map((p): [string, string] => [p.id, p.name || p.source_id || p.id])])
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
    setWrong(picked.size === 0)
    if (picked.size > 0) save.mutate({ name: name.trim(), products: [...picked.keys()] })
  }
  return (
    <Modal opened onClose={close} centered title={t.g.addCollection} closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form" onSubmit={submit}>
        <TextInput label={t.name} value={name} onChange={(e) => setName(e.currentTarget.value)} maxLength={255} required data-autofocus />
        <MultiSelect label={t.g.pick} searchable searchValue={typed} onSearchChange={setTyped} value={[...picked.keys()]} error={wrong && t.g.needsPick} onChange={(ids) => { setPicked(new Map(ids.map((id) => [id, names.get(id) ?? id]))); setWrong(false) }}
          data={[...names].map(([value, label]) => ({ value, label }))} maxDropdownHeight={200} comboboxProps={{ position: 'top' }} /* below, it would cover Save */ nothingFoundMessage={t.nothingFound} />
        {save.error && <Failed error={save.error} />}
        <div className="acts end"><Button type="submit" loading={save.isPending}>{t.save}</Button></div>
      </form>
    </Modal>
  )
}
