import { createContext, useContext, useEffect, useMemo, useState, type ReactNode } from 'react'
import { translated, type Words } from './translation'

export type Language = { tag: string; /** The native name. */ name: string; words?: Words; /** Server messages, keyed by their English text. */ said?: Record<string, string> }

const builtIn: Language[] = [{ tag: 'en', name: 'English' }, { tag: 'de', name: 'Deutsch' }]
let all: Language[] | undefined

/** Returns the built-in languages and those that the server embeds in the page. */
export function languages(): Language[] {
  if (all) return all
  const added: Language[] = JSON.parse(document.getElementById('languages')?.textContent || '[]')
  return (all = [...builtIn.filter((language) => !added.some((l) => l.tag === language.tag)), ...added])
}

const stored = 'scrip-language'
export const baseOf = (tag: string) => tag.split('-')[0] ?? tag
export const byTag = (tag: string) => languages().find((l) => l.tag.toLowerCase() === tag.toLowerCase())
const nearest = (tag: string) => byTag(tag) ?? byTag(baseOf(tag)) ?? languages().find((l) => baseOf(l.tag) === baseOf(tag))

/** Cross-site frames may have no storage; the choice then lasts until a reload. */
function storage(): Storage | undefined {
  try {
    return localStorage
  } catch {
    return undefined
  }
}

let chosenNow = ''
const chosen = () => chosenNow || storage()?.getItem(stored) || ''
const preferred = () => [chosen(), ...navigator.languages].map(nearest).find(Boolean)?.tag ?? 'en'

/** The Accept-Language value. Shop-provided text may exist in languages that the app lacks. */
export const acceptLanguage = () => [chosen(), ...navigator.languages, preferred()].filter(Boolean).join(',')

type I18n<T> = { t: T; language: string; /** The locale for dates and numbers. */ locale: string; speak: (language: string) => void }

/** Creates an app's language provider and hook. */
export function createI18n<T>(texts: { en: T; de: T }) {
  const Speech = createContext<I18n<T>>({ t: texts.en, language: 'en', locale: 'en', speak: () => undefined })

  function I18nProvider({ children }: { children: ReactNode }) {
    const [language, setLanguage] = useState(preferred)
    useEffect(() => {
      document.documentElement.lang = language
    }, [language])
    const spoken = useMemo(
      () => ({
        t: translated(baseOf(language) === 'de' ? texts.de : texts.en, byTag(language)?.words, language),
        language,
        locale: navigator.languages.find((l) => l === language || l.startsWith(`${language}-`)) ?? language,
        speak: (next: string) => {
          storage()?.setItem(stored, next)
          chosenNow = next
          setLanguage(next)
        },
      }),
      [language],
    )
    return <Speech value={spoken}>{children}</Speech>
  }
  return { I18nProvider, useText: () => useContext(Speech) }
}

/** Buttons that switch to each other language. */
export function OtherLanguages({ language, speak, className }: Pick<I18n<unknown>, 'language' | 'speak'> & { className?: string }) {
  return languages().filter((l) => l.tag !== language).map((l) => <button key={l.tag} type="button" className={className} lang={l.tag} onClick={() => speak(l.tag)}>{l.name}</button>)
}
