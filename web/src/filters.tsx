import { Button } from '@mantine/core'
import { IconFilter } from '@tabler/icons-react'
import { useState, type ReactNode } from 'react'
import { useText } from './text'

type Props = {
  /** The current filter values. The button counts those that are set. */
  values: unknown[]
  /** A search box that stays visible. */
  search?: ReactNode
  children: ReactNode
}

/** The filters of a list. On a phone they collapse behind one button. */
export function Filters({ values, search, children }: Props) {
  const { t } = useText()
  const [open, setOpen] = useState(false)
  const active = values.filter(Boolean).length
  return (
    <div className="filters collapsible">
      {search}
      <Button className="filters-toggle" variant="default" aria-expanded={open} onClick={() => setOpen(!open)} leftSection={<IconFilter size={16} stroke={1.6} aria-hidden="true" />}>
        {active > 0 ? t.navigation.filtersActive(active) : t.navigation.filters}
      </Button>
      {children}
    </div>
  )
}
