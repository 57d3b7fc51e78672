import { useQuery } from '@tanstack/react-query'
import { translatorFor } from './api/server-messages'
import { useText } from './text'

/** Translates server messages where a translation exists. */
export function useServerMessage() {
  const { language } = useText()
  const words = useQuery({ ...translatorFor(language), enabled: language !== 'en' }).data
  return <T extends string | undefined>(text: T) => (text && words ? words.say(text) : text)
}
