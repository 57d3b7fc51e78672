import { decimal } from './formats'
import { saveFile } from './save'

export type Cell = string | number

/** Prefixes formulas, but not plain numbers, with an apostrophe. Must match internal/importer/codefile/csv_sheet.go. */
export function escapeFormula(text: string): string {
  const isNumber = /^-?(0|[1-9]\d*)(\.\d+)?$/.test(text) && text.replace(/\D/g, '').length <= 15
  const within = text.replace(/([;\r\n])([ "]*[=+\-@\t'])/g, "$1'$2") // cell starts in semicolon-separated locales
  return (/^[=+\-@\t\r']/.test(text) && !isNumber) || within !== text ? `'${within}` : text
}

const formatCell = (cell: Cell) => {
  const text = escapeFormula(String(cell))
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

export const csvOf = (rows: Cell[][]) => rows.map((row) => row.map(formatCell).join(',') + '\r\n').join('')

export const saveTable = (name: string, rows: Cell[][]) => saveFile(name, new Blob([csvOf(rows)], { type: 'text/csv' }))

type Sums = Readonly<Record<string, number>>
type Report = { currency: string; gift_currency?: string; days: readonly ({ date: string; start?: string } & object)[]; total: object }

/** Converts a campaign report to rows, with amounts in major units. */
export function tableOf(report: Report): Cell[][] {
  const names = Object.keys(report.total)
  const ofCards = report.gift_currency ?? report.currency // cards may have a currency of their own
  const own = report.gift_currency ? [report.gift_currency] : []
  const cells = (sums: object) => names.map((name) => {
    const n = (sums as Sums)[name] ?? 0
    return name.endsWith('_amount') ? decimal(n, name.startsWith('gift_') ? ofCards : report.currency) : n
  })
  return [['date', ...names, 'currency', ...own.map(() => 'gift_currency')], ...report.days.map((d) => [d.start ?? d.date, ...cells(d), report.currency, ...own]), ['total', ...cells(report.total), report.currency, ...own]]
}
