import { queryOptions } from '@tanstack/react-query'
import { languages } from '../text/i18n'

const keys = { said: (language: string) => ['words', language] as const }

/** Loads the translator of server messages for a language. */
export const translatorFor = (language: string) => queryOptions({
  queryKey: keys.said(language),
  queryFn: async () => {
    const [{ translator: interpreter }, ours] = await Promise.all([import('../text/server-messages'), /^de\b/.test(language) ? import('../text/server-messages/german') : undefined])
    return { say: interpreter({ ...ours?.germanSentences, ...languages().find((l) => l.tag === language)?.said }) }
  },
  staleTime: Infinity,
})
