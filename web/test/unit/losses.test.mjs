// Without this an answer about some codes holds for others that nobody was shown, and they come in worth more than they were.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { accepting, byLines, importedRowsOf, openCount, questionsOf, refusing, withdrawing } = (await runnerImport('./src/pages/jobs/questions.ts', { logLevel: 'error' })).module

const columns = ['Products', 'Customers', 'Minimum']

/** A dry run as the server makes it. A row that is held is rejected until somebody corrects it. */
function dryRun(rows, { drop, skip }) {
  const comes = (row) => !row.held && !row.loses.some((column) => skip.includes(column))
  const losses = columns.flatMap((column) => {
    const all = rows.filter((row) => row.loses.includes(column))
    return skip.includes(column) || all.length === 0 ? [] : { column, reason: 'why', accepted: drop.includes(column), codes_count: all.filter(comes).length, rows: all.map((row) => ({ line: row.line, ...(comes(row) ? { as: {} } : { rejected: 'no' }) })) }
  })
  const refused = losses.filter((l) => !l.accepted && l.codes_count > 0).map((l) => `${l.column} cannot be carried over (A): why. To import the codes without it, use --drop '${l.column}'`)
  return { losses, refused, notes: [], rejects: [], coming: rows.filter(comes) }
}

test('no code comes without a condition that its question had not named it for', () => {
  let seed = 1
  const draw = (n) => (seed = (seed * 48271) % 2147483647) % n
  let imports = 0
  for (let run = 0; run < 500; run++) {
    const rows = Array.from({ length: 1 + draw(5) }, (_, line) => ({ line, held: draw(4) === 0, loses: columns.filter(() => draw(2)) }))
    let hints = { drop: [], skip: [], fix: [] }
    const named = new Map()
    for (let step = 0; step < 20; step++) {
      const report = dryRun(rows, hints)
      const open = questionsOf(report, hints)
      if (openCount(report, hints) === 0 && report.refused.length === 0) {
        imports++
        for (const row of report.coming) for (const column of row.loses) assert.ok(named.get(column)?.includes(row.line), `run ${run}: line ${row.line} comes without ${column}`)
      }
      const column = open[draw(open.length || 1)]?.column
      const does = draw(6)
      if (does === 0) rows[draw(rows.length)].held = draw(2) === 0
      else if (does === 1 || !column) hints = { ...hints, ...withdrawing(hints, columns[draw(columns.length)]) }
      else if (does === 2) hints = { ...hints, ...refusing(hints, column) }
      else {
        const loss = report.losses.find((l) => l.column === column)
        named.set(column, importedRowsOf(loss).map((row) => row.line))
        hints = { ...hints, ...accepting(hints, column, loss) }
      }
    }
  }
  assert.ok(imports > 1000, 'answers hardly ever settle the questions')
})

test('the file of left-out rows has the lines of the page', () => {
  const head = 'row,code,reason,details\n'
  assert.equal(byLines(`${head}4,A,left_out,line 5: is left out\n11,"B,""1""",invalid,"line 13: has ""x"",\nand more"\n`), 'line,code,reason,details\n5,A,left_out,is left out\n13,"B,""1""",invalid,"has ""x"",\nand more"\n')
  assert.equal(byLines(`${head}4,A,left_out,line 5: no\n7,,duplicate_found,\n`), `${head}4,A,left_out,line 5: no\n7,,duplicate_found,\n`)
})
