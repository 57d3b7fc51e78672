import { useMemo } from 'react'
import { formats } from './formats'
import { useProject } from './session'
import { useText } from './text'

/** Returns formatters for the user's locale and the project's currency and time zone. */
export function useFormat() {
  const { locale } = useText()
  const project = useProject()
  return useMemo(() => formats(locale, project), [locale, project])
}
