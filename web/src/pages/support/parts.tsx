import { Button } from '@mantine/core'
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState, type MouseEvent } from 'react'
import * as campaigns from '../../api/campaigns'
import { Select } from '../../dropdowns'
import { usePermission } from '../../session'
import { useText } from '../../text'

/** A code in a list. Hidden or identically masked codes are distinguished by their ID suffix. */
export function CodeName({ id, code, alike }: { id: string; code: string | undefined; alike?: boolean }) {
  return <span className="mono">{code || '…'}{(code === '…' || alike) && <span className="dim"> #{id.slice(-4)}</span>}</span>
}

/** Links to a customer if the user has access. */
export function CustomerLink({ customer }: { customer: { id?: string; name?: string | null; source_id?: string | null } | null | undefined }) {
  const { t } = useText()
  const may = usePermission()
  if (!customer?.id) return null
  const name = customer.name || customer.source_id || t.desk.someCustomer(customer.id.slice(-4))
  return may('customers') ? <Link to="/customers/$id" params={{ id: customer.id }}>{name}</Link> : <span className="dim">{name}</span>
}

/** A decline's order number. The order may not exist. */
export function OrderNumber({ of }: { of: { order_source_id?: string; has_order?: boolean } }) {
  const id = of.order_source_id
  return id && of.has_order ? <Link to="/orders/$id" params={{ id }}>{id}</Link> : id
}

/** Forward pagination. The browser's Back returns to earlier pages. */
export function NextPage({ cursor, next, go }: { cursor: string; next: string | undefined; go: (cursor: string) => void }) {
  const { t } = useText()
  if (!cursor && !next) return null
  const turn = (to: string) => (e: MouseEvent) => {
    go(to)
    e.currentTarget.closest('section')?.scrollIntoView() // the new page is read from its top
  }
  return (
    <footer className="more">
      {cursor && <Button variant="default" onClick={turn('')}>{t.first}</Button>}
      {next && <Button variant="default" onClick={turn(next)}>{t.next}</Button>}
    </footer>
  )
}

type Pick = { value: string; onPick: (id: string) => void; label: string; placeholder?: string; type?: string; required?: boolean }

/** A campaign picker with server-side search. */
export function CampaignPick({ value, onPick, label, placeholder, type, required }: Pick) {
  const { t } = useText()
  const [typed, setTyped] = useState('')
  const [text] = useDebouncedValue(typed.trim(), 200)
  const chosen = useQuery({ ...campaigns.one(value), enabled: value !== '' })
  const search = text === chosen.data?.name.trim() ? '' : text
  const found = useQuery(campaigns.search(search, type))
  const options = new Map((found.data?.campaigns ?? []).map((c) => [c.id, c.name]))
  if (chosen.data) options.set(chosen.data.id, chosen.data.name)
  return (
    <Select label={label} placeholder={placeholder} searchable clearable={!required} required={required ?? false} value={value || null} onChange={(id) => onPick(id ?? '')} onSearchChange={setTyped} filter={({ options: all }) => all}
      data={[...options].map(([id, name]) => ({ value: id, label: name }))} nothingFoundMessage={t.desk.noSuchCampaign} clearButtonProps={{ 'aria-label': t.desk.clear }} />
  )
}
