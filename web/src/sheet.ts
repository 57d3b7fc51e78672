import { escapeFormula } from './csv'
import { decimal } from './formats'
import { saveFile } from './save'

/** A text, or an amount that a spreadsheet is to sum up. */
export type SheetCell = string | { minor: number; currency: string } | { decimal: string }

/** A table as the spreadsheets of a language open it: where a comma stands in numbers, semicolons part the cells. The first character says UTF-8. */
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

/** The texts of a file that the server has written for programs, without the apostrophes that guard them. */
export function cellsOf(csv: string): string[][] {
  const rows: string[][] = [[]]
  for (const [, quoted, plain = '', end] of csv.matchAll(/(?:"((?:[^"]|"")*)"|([^,\r\n]*))(,|\r?\n)/g)) {
    rows.at(-1)?.push((quoted?.replaceAll('""', '"') ?? plain).replace(/^'(?=[=+\-@\t\r'])/, ''))
    if (end !== ',') rows.push([])
  }
  return rows.slice(0, -1)
}
