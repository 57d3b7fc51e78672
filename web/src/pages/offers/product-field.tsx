import { Button } from '@mantine/core'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { useChoices } from '../../api/choices'
import * as targets from '../../api/targets'
import { Picker } from '../../picker'
import { useText } from '../../text'
import { NewCollection } from '../products/collections'
import { targetOption, useTargetName } from '../products/targets'

/** A searchable selection of products and collections. */
export function ProductField({ value, error, onChange }: { value: string[]; error: string | undefined; onChange: (keys: string[]) => void }) {
  const { t } = useText()
  const [creating, setCreating] = useState(false)
  const choices = useChoices(targets.choices)
  const nameOf = useTargetName()

  const options = choices.items.map((target) => ({ ...targetOption(target), value: `${target.object} ${target.id}` }))
  const labelOf = (key: string) => nameOf(key.slice(key.indexOf(' ') + 1))

  const isCatalogEmpty = choices.isCurrent && !choices.search && options.length === 0
  if (isCatalogEmpty) return <NoProducts error={error} />

  return (
    <div className="field-stack">
      <Picker multiple label={t.o.productsPick} choices={choices} options={options} labelOf={labelOf} value={value} error={error} onChange={onChange} />
      <Button variant="default" size="compact-sm" onClick={() => setCreating(true)}>{t.plan.newCollection}</Button>
      {creating && <NewCollection close={() => setCreating(false)} made={(c) => onChange([...value, `products_collection ${c.id}`])} />}
    </div>
  )
}

/** Replaces a product field while the catalog is empty. */
export function NoProducts({ error }: { error: string | undefined }) {
  const { t } = useText()

  return <p className={error ? 'urgent' : 'dim'}>{t.o.noProducts} <Link to="/products" search={{ tab: '', q: '', cursor: '' }}>{t.plan.toProducts}</Link></p>
}
