import { useQuery } from '@tanstack/react-query'
import type { components } from './api/schema'
import { translatorFor } from './api/server-messages'
import { useText } from './text'

/** Translates server messages where a translation exists. */
export function useServerMessage() {
  const { language } = useText()
  const words = useQuery({ ...translatorFor(language), enabled: language !== 'en' }).data
  return <T extends string | undefined>(text: T) => (text && words ? words.say(text) : text)
}

type ErrorDetails = Pick<components['schemas']['Error'], 'details' | 'keyed_details' | 'field'>

/** Translates an error's details by key, or else by matching their English. labelOf replaces the name of its field. */
export function useErrorDetails() {
  const { t } = useText()
  const serverMessage = useServerMessage()

  return (error: ErrorDetails | undefined, labelOf?: (field: string) => string | undefined) => {
    const { key = '', params = [] } = error?.keyed_details ?? {}
    const text = t.serverMessages[key]
    const details = typeof text === 'function' ? text(...params) : (text ?? serverMessage(error?.details))

    const field = error?.field ?? ''
    const label = labelOf?.(field)

    return label && details?.startsWith(field) ? `${label}:${details.slice(field.length).replace(/^:/, '')}` : details
  }
}
