// A scan unmounts the current prompt until its result arrives, so unsubmitted input is stored with the sale.
import { useRef, useState, type ChangeEvent } from 'react'

/** The total field's draft name. Its text is stored in the basket. */
export const sumDraft = 'sum'

/** Input by prompt name. Never persisted, because it may include a PIN. */
export function useDrafts() {
  const [shown, setShown] = useState<Record<string, string>>({})
  const now = useRef(shown)
  const keep = (all: Record<string, string>) => setShown((now.current = all))
  const get = (name: string) => now.current[name] ?? ''
  const set = (name: string, text: string) => keep({ ...now.current, [name]: text })
  return {
    get, set,
    /** Clears the drafts when the sale ends. */
    forget: (except?: string) => keep(except === undefined ? {} : { [except]: get(except) }),
    of: (name: string) => ({
      text: shown[name] ?? '',
      end: () => set(name, ''),
      input: { 'data-draft': name, value: shown[name] ?? '', onChange: (e: ChangeEvent<HTMLInputElement>) => set(name, e.currentTarget.value) },
    }),
  }
}

export type Drafts = ReturnType<typeof useDrafts>
export type Draft = ReturnType<Drafts['of']>
