// A scan takes a question off the screen until its own answer has come. So what is typed and not yet entered belongs to the sale, not to a field.
import { useRef, useState, type ChangeEvent } from 'react'

/** What the field for the sum is called, like a draft. Its text is the basket's. */
export const sumDraft = 'sum'

/** Texts by the name of their question. They are stored nowhere: one may be a PIN. */
export function useDrafts() {
  const [shown, setShown] = useState<Record<string, string>>({})
  const now = useRef(shown)
  const keep = (all: Record<string, string>) => setShown((now.current = all))
  const get = (name: string) => now.current[name] ?? ''
  const set = (name: string, text: string) => keep({ ...now.current, [name]: text })
  return {
    get, set,
    /** Ends them with their sale. */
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
