import { queryOptions } from '@tanstack/react-query'
import { languages } from '../text/i18n'

const keys = { said: (language: string) => ['words', language] as const }

/** What the server says in English, in a language of the console. */
export const translatorFor = (language: string) => queryOptions({
  queryKey: keys.said(language),
  queryFn: async () => {
    const [{ translator: interpreter }, ours] = await Promise.all([import('../text/said'), /^de\b/.test(language) ? import('../text/said/german') : undefined])
    return { say: interpreter({ ...ours?.germanSentences, ...languages().find((l) => l.tag === language)?.said }) }
  },
  staleTime: Infinity,
})
