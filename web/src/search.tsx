import { TextInput } from '@mantine/core'
import { IconSearch } from '@tabler/icons-react'
import { useEffect, useState } from 'react'

/** A debounced search box whose value is stored in the URL. */
export function Search({ value, label, onSearch }: { value: string; label: string; onSearch: (next: string) => void }) {
  const [typed, setTyped] = useState(value)
  useEffect(() => setTyped((now) => (now.trim() === value ? now : value)), [value])
  useEffect(() => {
    if (typed.trim() === value) return
    const soon = setTimeout(() => onSearch(typed.trim()), 250)
    return () => clearTimeout(soon)
  }, [typed, value, onSearch])
  return (
    <TextInput className="search" type="search" aria-label={label} placeholder={label} value={typed} onChange={(e) => setTyped(e.currentTarget.value)}
      leftSection={<IconSearch size={16} stroke={1.6} aria-hidden="true" />} autoComplete="off" spellCheck={false} />
  )
}
