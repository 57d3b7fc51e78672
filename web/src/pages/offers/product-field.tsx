import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useRef, useState } from 'react'
import * as collections from '../../api/collections'
import * as products from '../../api/products'
import { MultiSelect } from '../../dropdowns'
import { useText } from '../../text'
import { NewCollection } from '../products/collections'
import { useProductLookup } from '../rules/sentence'

/** A searchable selection of products and collections. */
export function ProductField({ value, error, onChange }: { value: string[]; error: string | undefined; onChange: (targets: string[]) => void }) {
  const { t } = useText()
  const [text, setText] = useState('')
  const [creating, setCreating] = useState(false)
  const found = useQuery(products.found(text))
  const sets = useQuery(collections.all)
  const names = useProductLookup()
  const seen = useRef(new Map<string, string>()) // selected products keep their names during another search
  const known = new Map(value.map((id) => [id, seen.current.get(id) ?? names.get(id.split(' ')[1] ?? '') ?? (found.isPending || sets.isPending ? '…' : (id.split(' ')[1] ?? id))]))
  for (const c of sets.data?.data ?? []) known.set(`products_collection ${c.id}`, c.name)
  for (const p of found.data?.products ?? []) for (const to of [known, seen.current]) to.set(`product ${p.id}`, p.name || p.source_id || p.id)
  if (found.data?.total === 0 && !text && sets.data?.data.length === 0) {
    return <p className={error ? 'urgent' : 'dim'}>{t.o.noProducts} <Link to="/products" search={{ tab: '', q: '', cursor: '' }}>{t.plan.toProducts}</Link></p>
  }
  return (
    <div className="field-stack">
      <MultiSelect label={t.o.productsPick} searchable value={value} error={error} searchValue={text} onSearchChange={setText} onChange={onChange}
        data={[...known].map(([id, label]) => ({ value: id, label }))} maxDropdownHeight={240} nothingFoundMessage={t.nothingFound} />
      <Button variant="default" size="compact-sm" onClick={() => setCreating(true)}>{t.plan.newCollection}</Button>
      {creating && <NewCollection close={() => setCreating(false)} made={(c) => onChange([...value, `products_collection ${c.id}`])} />}
    </div>
  )
}
