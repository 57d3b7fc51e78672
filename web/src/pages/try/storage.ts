// What a caller has read out outlives Back and a reload. It belongs to one visit of the page: the next one is for another caller.
const stored = 'scrip-try'

export function loadTry<Form>(visit: string): Partial<Form> {
  const kept = JSON.parse(sessionStorage.getItem(stored) ?? 'null') as { visit: string; form: Form } | null
  return kept?.visit === visit ? kept.form : {}
}

export const saveTry = (visit: string, form: { pin: string }) => sessionStorage.setItem(stored, JSON.stringify({ visit, form: { ...form, pin: '' } }))

export const clearTry = () => sessionStorage.removeItem(stored)
