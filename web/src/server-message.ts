import { useQuery } from '@tanstack/react-query'
import { translatorFor } from './api/server-messages'
import { useText } from './text'

/** What the server says in English, in the viewer's language as far as we know it. */
export function useServerMessage() {
  const { language } = useText()
  const words = useQuery({ ...translatorFor(language), enabled: language !== 'en' }).data
  return <T extends string | undefined>(text: T) => (text && words ? words.say(text) : text)
}
