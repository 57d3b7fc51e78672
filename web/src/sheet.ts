import { escapeFormula } from './csv'
import { decimal } from './formats'
import { saveFile } from './save'

/** Text, or an amount formatted as a number. */
export type SheetCell = string | { minor: number; currency: string } | { decimal: string }

/** Builds localized CSV with a UTF-8 BOM. Locales with a decimal comma use semicolons. */
export function sheetOf(rows: SheetCell[][], locale: string): string {
  const point = new Intl.NumberFormat(locale).format(0.5).includes(',') ? ',' : '.'
  const written = (cell: SheetCell) => {
    if (typeof cell !== 'string') return ('decimal' in cell ? cell.decimal : decimal(cell.minor, cell.currency)).replace('.', point)
    const text = escapeFormula(cell)
    return /[",;\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
  }
  return `\uFEFF${rows.map((row) => `${row.map(written).join(point === ',' ? ';' : ',')}\r\n`).join('')}`
}

export const saveSheet = (name: string, rows: SheetCell[][], locale: string) => saveFile(name, new Blob([sheetOf(rows, locale)], { type: 'text/csv' }))

/** Parses the server's CSV, removing formula escapes. */
export function cellsOf(csv: string): string[][] {
  const rows: string[][] = [[]]
  for (const [, quoted, plain = '', end] of csv.matchAll(/(?:"((?:[^"]|"")*)"|([^,\r\n]*))(,|\r?\n)/g)) {
    rows.at(-1)?.push((quoted?.replaceAll('""', '"') ?? plain).replace(/^'(?=[=+\-@\t\r'])/, ''))
    if (end !== ',') rows.push([])
  }
  return rows.slice(0, -1)
}
