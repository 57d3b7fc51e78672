import { useQuery } from '@tanstack/react-query'
import type { components } from './api/schema'
import { translatorFor } from './api/server-messages'
import { withLabels, type LabelOf } from './error-labels'
import { useFieldLabel } from './field-labels'
import { useText } from './text'

/** Translates server messages where a translation exists. */
export function useServerMessage() {
  const { language } = useText()
  const words = useQuery({ ...translatorFor(language), enabled: language !== 'en' }).data
  return <T extends string | undefined>(text: T) => (text && words ? words.say(text) : text)
}

type ErrorDetails = Pick<components['schemas']['Error'], 'details' | 'keyed_details' | 'field'>

/** Translates an error's details by key, or else by matching their English. A form's own labels take precedence. */
export function useErrorDetails() {
  const { t } = useText()
  const serverMessage = useServerMessage()
  const labelOf = useFieldLabel()

  return (error: ErrorDetails | undefined, formLabelOf?: LabelOf) => {
    const { key = '', params = [] } = error?.keyed_details ?? {}
    const text = t.serverMessages[key]
    const details = typeof text === 'function' ? text(...params) : (text ?? serverMessage(error?.details))

    return details && withLabels(details, error?.field, (field) => formLabelOf?.(field) ?? labelOf(field))
  }
}
